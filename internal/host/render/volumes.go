package render

import (
	"path"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/naming"
)

// StorageClass is the cluster's default class. Each claim has a stable folder, which is kept when
// the claim is deleted.
const StorageClass = "pawskind-local"

// claimFolder returns a claim's folder relative to the folder of all volumes. It must match
// pathPattern, so that pawskind and the provisioner use the same folder.
func claimFolder(namespace, claim string) string { return path.Join(namespace, claim) }

// pathPattern must end with a slash, which the provisioner requires.
const pathPattern = "{{ .PVC.Namespace }}/{{ .PVC.Name }}/"

// ProvisionerConfig makes kind's provisioner use the folder that all nodes mount, so that volumes
// are not bound to a node. Its helper pods can fail when runc fails on a busy machine. The
// provisioner then retries after 30 seconds instead of 120.
const ProvisionerConfig = `{"sharedFileSystemPath":"` + cluster.DataPath + `","cmdTimeoutSeconds":30}`

// Storage returns the storage class and the configuration of kind's provisioner.
func Storage() ([]*unstructured.Unstructured, error) {
	retain, wait := corev1.PersistentVolumeReclaimRetain, storagev1.VolumeBindingWaitForFirstConsumer
	class, err := untyped(&storagev1.StorageClass{
		TypeMeta: metav1.TypeMeta{APIVersion: "storage.k8s.io/v1", Kind: "StorageClass"},
		ObjectMeta: metav1.ObjectMeta{
			Name:        StorageClass,
			Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"},
		},
		Provisioner: "rancher.io/local-path", ReclaimPolicy: &retain, VolumeBindingMode: &wait,
		Parameters: map[string]string{"pathPattern": pathPattern},
	})
	if err != nil {
		return nil, err
	}
	return []*unstructured.Unstructured{
		class,
		Object("ConfigMap", "local-path-storage", "local-path-config", map[string]any{
			"data": map[string]any{"config.json": ProvisionerConfig},
		}),
	}, nil
}

// Claim is the volume claim of one member. It is known before the operator creates the member.
type Claim struct {
	Namespace, Name, Size string
	// path is the folder in the nodes, if it is not the one of the claim's name.
	path string
	// Below is the folder of the volume's folder, if it is not the one of the namespace.
	Below string
	// shared is set if several pods write to the volume.
	shared bool
}

func (claim Claim) volumeName() string { return "pawskind-" + claim.Namespace + "-" + claim.Name }

func (claim Claim) modes() []corev1.PersistentVolumeAccessMode {
	if claim.shared {
		return []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}
	}
	return []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
}

// folder returns the volume's folder in the nodes.
func (claim Claim) folder() string {
	if claim.path != "" {
		return claim.path
	}
	return path.Join(cluster.DataPath, claim.relative())
}

// relative returns the volume's folder relative to the folder of all volumes.
func (claim Claim) relative() string {
	if claim.Below != "" {
		return path.Join(claim.Below, claim.Namespace)
	}
	return claimFolder(claim.Namespace, claim.Name)
}

// Claims returns the claims of all members and apps of the environment.
func Claims(env *v1alpha1.PawsEnvironment) []Claim {
	var claims []Claim
	add := func(component string, replicas, otherwise int32, size, usual string) {
		if replicas == 0 {
			replicas = otherwise
		}
		if size == "" {
			size = usual
		}
		for ordinal := int32(1); ordinal <= replicas; ordinal++ {
			claims = append(claims, Claim{
				Namespace: env.Namespace, Name: "data-" + naming.Member(component, ordinal), Size: size,
			})
		}
	}
	s := env.Spec
	add(naming.Etcd, s.Etcd.Replicas, 3, s.Etcd.Storage.Size, "1Gi")
	add(naming.Postgres, s.Postgres.Replicas, 3, s.Postgres.Storage.Size, "5Gi")
	add(naming.Redis, s.Redis.Replicas, 3, s.Redis.Storage.Size, "1Gi")
	add(naming.Sentinel, s.Redis.Sentinels, 3, "", "64Mi")
	return append(claims, appClaims(env)...)
}

// Volume returns a volume that is reserved for the claim. It fits every node, because all nodes
// mount the same folder.
func (claim Claim) Volume() *corev1.PersistentVolume {
	filesystem := corev1.PersistentVolumeFilesystem
	return &corev1.PersistentVolume{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolume"},
		ObjectMeta: metav1.ObjectMeta{
			Name:   claim.volumeName(),
			Labels: map[string]string{"app.kubernetes.io/part-of": "paws360"},
		},
		Spec: corev1.PersistentVolumeSpec{
			Capacity:                      corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(claim.Size)},
			AccessModes:                   claim.modes(),
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimRetain,
			StorageClassName:              StorageClass,
			VolumeMode:                    &filesystem,
			ClaimRef: &corev1.ObjectReference{
				APIVersion: "v1",
				Kind:       "PersistentVolumeClaim",
				Namespace:  claim.Namespace,
				Name:       claim.Name,
			},
			PersistentVolumeSource: corev1.PersistentVolumeSource{
				Local: &corev1.LocalVolumeSource{Path: claim.folder()},
			},
			NodeAffinity: &corev1.VolumeNodeAffinity{
				Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
					MatchExpressions: []corev1.NodeSelectorRequirement{
						{Key: corev1.LabelOSStable, Operator: corev1.NodeSelectorOpIn, Values: []string{"linux"}},
					},
				}}},
			},
		},
	}
}

// Folders returns the folders of the claims in the cluster's data folder.
func Folders(claims []Claim) []string {
	var folders []string
	for _, claim := range claims {
		if claim.path == "" { // otherwise a folder of the user
			folders = append(folders, claim.relative())
		}
	}
	return folders
}

// NodeFolders returns the paths in the nodes of these folders.
func NodeFolders(claims []Claim) []string {
	var folders []string
	for _, claim := range claims {
		if claim.path == "" {
			folders = append(folders, claim.folder())
		}
	}
	return folders
}
