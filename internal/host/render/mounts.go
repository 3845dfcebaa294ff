package render

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/volumes"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/app"
)

// Volumes of apps are folders of one claim, in the project's data folder. Folders of this machine are mounted into the
// nodes: the project's own folder, and each further one that a Compose file mounts. Pods reach both through claims,
// which every Pod Security level allows.

const (
	// volumesClaim has the volumes of all apps.
	volumesClaim = "volumes"
	mountClaim   = "mount-"
)

// digest returns a short name for a text.
func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])[:10]
}

// RealRoot returns the project's folder without links.
func RealRoot(c *project.Config) string {
	if real, err := filepath.EvalSymlinks(c.Root); err == nil {
		return real
	}
	return c.Root
}

// HostFolders returns the folders of this machine that the nodes mount for the project's apps. One that no app writes
// to is read-only.
func HostFolders(c *project.Config) []cluster.Mount {
	if c.Compose == "" {
		return nil
	}
	root := RealRoot(c)
	mounts := []cluster.Mount{cluster.MountOf(root)}
	for _, a := range c.Stack.Apps {
		for _, v := range a.Volumes() {
			if v.Source == "" || project.Within(root, v.Source) {
				continue
			}
			i := slices.IndexFunc(mounts, func(m cluster.Mount) bool { return m.Host == v.Source })
			if i < 0 {
				i, mounts = len(mounts), append(mounts, cluster.MountOf(v.Source))
				mounts[i].ReadOnly = true
			}
			mounts[i].ReadOnly = mounts[i].ReadOnly && v.ReadOnly
		}
	}
	return mounts
}

// Shares returns those folders as the user has allowed them.
func Shares(c *project.Config, grant consent.Grant) (list []cluster.Share, err error) {
	for _, m := range HostFolders(c) {
		host, err := grant.Path(consent.MountKind(m.ReadOnly), m.Host)
		if err != nil {
			return nil, err
		}
		list = append(list, cluster.Share{Host: host, Node: m.Node})
	}
	return list, nil
}

// InUse returns what the apps of a running environment get of the folders that its nodes mount.
func InUse(apps []v1alpha1.AppSpec, folders []cluster.Mount) (list []consent.Want) {
	for _, a := range apps {
		for _, m := range app.Container(a).Mounts {
			for _, folder := range folders {
				if m.Claim == mountClaim+path.Base(folder.Node) {
					list = append(list, consent.Want{Kind: consent.MountKind(m.ReadOnly), What: folder.Host})
				}
			}
		}
	}
	return list
}

// Mounted returns those of the folders that an app of the environment mounts, in whole or in part.
func Mounted(env *v1alpha1.PawsEnvironment, folders []cluster.Mount) []cluster.Mount {
	return slices.DeleteFunc(slices.Clone(folders), func(m cluster.Mount) bool {
		return !slices.ContainsFunc(appClaims(env), func(c Claim) bool { return c.path == m.Node })
	})
}

// allMounts returns the mounts of a service, with those that cover what it must not see.
func allMounts(a project.App, stack project.Stack, root string) []v1alpha1.AppMountSpec {
	var list []v1alpha1.AppMountSpec
	for _, v := range a.Volumes() {
		list = append(list, appMount(a.Name, v, root))
	}
	return append(list, covers(a.Volumes(), root, stack.Private)...)
}

func appMount(app string, v project.Volume, root string) v1alpha1.AppMountSpec {
	m := v1alpha1.AppMountSpec{Path: v.Target, ReadOnly: v.ReadOnly}
	switch {
	case v.Memory:
		m.Memory = true
		if v.Bytes > 0 {
			m.Size = resource.NewQuantity(v.Bytes, resource.BinarySI)
		}
	case v.Source == "":
		m.Claim, m.SubPath = volumesClaim, path.Join(VolumeFolder(app, v), v.SubPath)
	case project.Within(root, v.Source):
		m.Claim = mountClaim + digest(root)
		if inner, err := filepath.Rel(root, v.Source); err == nil && inner != "." {
			m.SubPath = filepath.ToSlash(inner)
		}
	default:
		m.Claim = mountClaim + digest(v.Source)
	}
	return m
}

var notInFolder = regexp.MustCompile(`[^a-zA-Z0-9_.-]+`)

// VolumeFolder returns the folder of a volume below the one of all volumes. A volume without a name belongs to one app.
func VolumeFolder(app string, v project.Volume) string {
	if v.Name != "" {
		return notInFolder.ReplaceAllString(v.Name, "-")
	}
	return "@" + app + notInFolder.ReplaceAllString(v.Target, "-")
}

// covers returns empty folders in the place of the project's passwords and data, where a service mounts the folder that
// contains them.
func covers(volumes []project.Volume, root string, private []string) []v1alpha1.AppMountSpec {
	var list []v1alpha1.AppMountSpec
	private = append([]string{filepath.Join(root, project.LocalFolder)}, private...)
	for _, v := range volumes {
		for _, secret := range private {
			if inner, err := filepath.Rel(v.Source, secret); err == nil && v.Source != "" && project.Within(v.Source, secret) {
				list = append(list, v1alpha1.AppMountSpec{Path: path.Join(v.Target, filepath.ToSlash(inner))})
			}
		}
	}
	return list
}

// appClaims returns the claims that the apps of an environment mount.
func appClaims(env *v1alpha1.PawsEnvironment) []Claim {
	var claims []Claim
	for _, a := range env.Spec.Apps {
		for _, m := range app.Container(a).Mounts {
			known := func(c Claim) bool { return c.Name == m.Claim }
			if m.Claim == "" || slices.ContainsFunc(claims, known) {
				continue
			}
			claim := Claim{Namespace: env.Namespace, Name: m.Claim, Size: "1Gi", shared: true}
			if id, found := strings.CutPrefix(m.Claim, mountClaim); found {
				claim.path = path.Join(cluster.MountsPath, id)
			}
			claims = append(claims, claim)
		}
	}
	return claims
}

// claimObjects returns the claims of apps. Those of databases come from their StatefulSets.
func claimObjects(env *v1alpha1.PawsEnvironment) ([]*unstructured.Unstructured, error) {
	var objects []*unstructured.Unstructured
	for _, claim := range appClaims(env) {
		class := StorageClass
		object, err := untyped(&corev1.PersistentVolumeClaim{
			TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolumeClaim"},
			ObjectMeta: metav1.ObjectMeta{Namespace: claim.Namespace, Name: claim.Name},
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: claim.modes(), StorageClassName: &class, VolumeName: claim.volumeName(),
				Resources: corev1.VolumeResourceRequirements{
					Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(claim.Size)},
				},
			},
		})
		if err != nil {
			return nil, err
		}
		objects = append(objects, object)
	}
	return objects, nil
}

// dependencyFolders hold only what a build has installed or compiled. A volume without a name at such a folder, Below
// mounted sources, is there to keep the files of the image visible. Any other one can have what the app has written.
var dependencyFolders = []string{
	"node_modules", "bower_components", "vendor", ".venv", "venv", ".next", ".nuxt", "target", "obj", "deps", "_build",
}

// volumeName matches what VolumeFolder returns, except for . and ..
var volumeName = regexp.MustCompile(`^[@\w.-]*[@\w-][@\w.-]*$`)

// NewVolumes returns the volumes that get the files of an image if they are new.
func NewVolumes(env *v1alpha1.PawsEnvironment) []volumes.Volume {
	var list []volumes.Volume
	for _, a := range env.Spec.Apps {
		for _, m := range app.Container(a).Mounts {
			// The node fills a volume as root. A folder inside one is not filled, because the way to it can have links.
			if m.Claim != volumesClaim || !volumeName.MatchString(m.SubPath) {
				continue
			}
			covered := func(other v1alpha1.AppMountSpec) bool {
				return strings.HasPrefix(other.Claim, mountClaim) &&
					strings.HasPrefix(m.Path, strings.TrimSuffix(other.Path, "/")+"/")
			}
			list = append(list, volumes.Volume{
				Folder: path.Join(cluster.DataPath, claimFolder(env.Namespace, volumesClaim), m.SubPath),
				Image:  a.Image, Target: m.Path,
				Follows: strings.HasPrefix(m.SubPath, "@") && slices.ContainsFunc(a.Container.Mounts, covered) &&
					slices.Contains(dependencyFolders, path.Base(m.Path)),
			})
		}
	}
	return list
}

// CreateSources creates the folders of this machine that services mount and that do not exist, as Docker does.
func CreateSources(stack project.Stack, grant consent.Grant) error {
	for _, a := range stack.Apps {
		for _, v := range a.Volumes() {
			if v.Source == "" {
				continue
			}
			folder, err := grant.Path(consent.MountKind(v.ReadOnly), v.Source)
			if err != nil {
				return err
			}
			if _, err := os.Stat(folder.String()); errors.Is(err, fs.ErrNotExist) {
				if err := confined.MkdirAll(folder.String(), 0o755); err != nil {
					return problem.New(problem.FileFailed, "cannot create %s, which %s mounts", v.Source, a.Name).Because(err)
				}
			}
		}
	}
	return nil
}
