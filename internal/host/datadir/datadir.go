// Package datadir is the data of a project's clusters: in a folder of the project, or in a volume of the container
// engine.
package datadir

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// HasData reports whether any member has written to its volume. For data in a volume of the engine, that is assumed
// once an environment has started.
func HasData(folder string) bool {
	pattern := "*/data-*/*"
	if InVolume(filepath.Dir(folder)) {
		pattern = "*/shape.json"
	}
	found, _ := fs.Glob(os.DirFS(folder), pattern)
	return len(found) > 0
}

// Delete deletes a folder. Its files belong to the users of the containers. If this user may not
// delete them, a container does.
func Delete(ctx context.Context, e *engine.Engine, folder string) error {
	err := confined.RemoveAll(folder)
	if err == nil {
		return nil
	}
	if !confined.IsOwn(filepath.Dir(folder)) { // a container would follow the link
		return problem.New(problem.FileFailed, "the data in %s cannot be deleted", folder).Because(err)
	}
	if image := anyShell(ctx, e); image != "" {
		_, _ = e.Shell(ctx, engine.Script{
			Image: image, Options: []string{"--volume=" + folder + ":/data"}, Text: "find /data -mindepth 1 -delete",
		})
		if err = confined.RemoveAll(folder); err == nil {
			return nil
		}
	}
	return problem.New(problem.FileFailed, "the data in %s cannot be deleted", folder).
		Because(err).
		Do("Run: sudo rm -rf %s", folder)
}

// ImageWithShell returns a local image with bash and GNU's file tools, or an empty string. That of any release does.
func ImageWithShell(ctx context.Context, e *engine.Engine) string {
	return cmp.Or(newestImage(ctx, e, images.Redis), newestImage(ctx, e, images.Etcd))
}

// anyShell also takes the image of the nodes, which is all that a prune leaves beside a running cluster.
func anyShell(ctx context.Context, e *engine.Engine) string {
	if image := ImageWithShell(ctx, e); image != "" {
		return image
	}
	return newestImage(ctx, e, "node-with-images")
}

// newestImage returns the newest local image of the catalogue's image with this name, or an empty string.
func newestImage(ctx context.Context, e *engine.Engine, name string) string {
	out, _ := e.Output(ctx, "image", "ls", "--format", "{{.Repository}}:{{.Tag}}",
		"--filter", "reference="+images.Repository(name))
	image, _, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	return image
}

// AnyOther reports whether any cluster of the project has data, except for one.
func AnyOther(folder, except string) bool {
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		name := entry.Name()
		if name != except && name[0] != '.' && HasData(filepath.Join(folder, name)) {
			return true
		}
	}
	return false
}

// SharingSecrets returns the folders of other data that only the project's passwords open, or that can have some.
func SharingSecrets(c *project.Config) []string {
	folders, unmounted := c.OtherData()
	folders = append(slices.DeleteFunc(folders, func(folder string) bool { return !HasData(folder) }), unmounted...)
	slices.Sort(folders)
	return slices.Compact(folders)
}

// ConfirmLockout asks before the project's passwords are replaced, if other data opens only with them.
func ConfirmLockout(c *project.Config, confirm func(question string) error) error {
	others := SharingSecrets(c)
	if len(others) == 0 {
		return nil
	}
	files := filepath.Join(project.Relative(c.Local()), "secrets*.env") // an interrupted rotation leaves two
	return confirm(fmt.Sprintf("The data in %s keeps the old passwords, and cannot be used without them. "+
		"Copy %s first if you need that data. Continue?", strings.Join(others, ", "), files))
}
