package remove

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/problem"
)

// Installed is what pawskind has put on this machine, besides the data of projects.
type Installed struct {
	Clusters []string `json:"clusters"`
	Images   []string `json:"images"`
	// Cache is the folder of downloads and builds.
	Cache      string `json:"cache"`
	CacheBytes int64  `json:"cacheBytes"`
	// Removed is set once all of it is deleted.
	Removed bool `json:"removed"`

	owned []*cluster.Owned
}

// Find finds the clusters that this user has created with pawskind, and its images, which all have the same host.
func Find(ctx context.Context, e *engine.Engine, log cluster.Logger) (Installed, error) {
	var r Installed
	names, err := cluster.All(ctx, e)
	if err != nil {
		return r, problem.New(problem.General, "cannot list the clusters").Because(err)
	}
	for _, name := range names {
		if c, err := cluster.New(e, name, log).OfUser(ctx); err == nil {
			r.Clusters, r.owned = append(r.Clusters, name), append(r.owned, c)
		}
	}
	list, err := e.Output(ctx, "images", "--format", "{{.Repository}}:{{.Tag}}")
	if err != nil {
		return r, problem.New(problem.General, "cannot list the images").Because(err)
	}
	for _, ref := range strings.Fields(string(list)) {
		if strings.HasPrefix(ref, images.Registry+"/") && !strings.HasSuffix(ref, ":<none>") {
			r.Images = append(r.Images, ref)
		}
	}
	caches, err := os.UserCacheDir()
	if err != nil {
		return r, problem.New(problem.FileFailed, "cannot find the cache folder").Because(err)
	}
	r.Cache = filepath.Join(caches, "pawskind")
	r.CacheBytes = FolderSize(r.Cache)
	return r, nil
}

// FolderSize returns the size of all files in a folder. It ignores what cannot be read.
func FolderSize(folder string) (bytes int64) {
	_ = filepath.WalkDir(folder, func(_ string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return nil //nolint:nilerr // the rest still counts
		}
		if info, err := entry.Info(); err == nil {
			bytes += info.Size()
		}
		return nil
	})
	return bytes
}

// Remove deletes everything that was found. It keeps the data of all projects.
func (found Installed) Remove(ctx context.Context, e *engine.Engine, p *progress.Progress) error {
	for i, c := range found.owned {
		p.Show(50*i/len(found.owned), "Deleting the cluster %s", c.Name)
		if err := Cluster(ctx, c); err != nil {
			return err
		}
	}
	cluster.DeleteAllStores(ctx, e)
	cluster.RemoveNetwork(ctx, e)
	var kept problem.List
	for i, ref := range found.Images {
		p.Show(50+40*i/len(found.Images), "Deleting the images")
		remove := []string{"rmi", "--force", ref}
		if e.Kind == "podman" { // it would also delete the containers of other users
			remove = []string{"rmi", ref}
		}
		if err := e.Run(ctx, remove...); err != nil {
			kept = append(kept, problem.New(problem.General, "the image %s was not deleted", ref).Because(err).
				Do("Delete the containers that use it, then run pawskind uninstall again"))
		}
	}
	p.Show(90, "Deleting the cache")
	if err := datadir.Delete(ctx, e, found.Cache); err != nil {
		kept = append(kept, problem.Of(err)...)
	}
	if len(kept) == 0 {
		return nil
	}
	return kept
}
