package remove

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/composebridge"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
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
}

// Find finds everything by its name: all images of pawskind have the same host, and its clusters run them.
func Find(ctx context.Context, e *engine.Engine) (Installed, error) {
	var r Installed
	table, err := e.Output(ctx, "ps", "--all", "--filter", "label=io.x-k8s.kind.cluster",
		"--format", `{{.Label "io.x-k8s.kind.cluster"}} {{.Image}}`)
	if err != nil {
		return r, problem.New(problem.General, "cannot list the clusters").Because(err)
	}
	for _, name := range ownClusters(string(table)) {
		if madeHere(ctx, e, name) {
			r.Clusters = append(r.Clusters, name)
		}
	}
	for _, name := range cluster.WithPublisher(ctx, e) {
		if nodes, err := cluster.New(e, name, cluster.Logger{}).Nodes(ctx); err == nil && len(nodes) == 0 {
			r.Clusters = append(r.Clusters, name)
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

// madeHere reports whether this user made a cluster. Several users can share an engine.
func madeHere(ctx context.Context, e *engine.Engine, name string) bool {
	c := cluster.New(e, name, cluster.Logger{})
	nodes, err := c.Nodes(ctx)
	if err != nil {
		return false
	}
	folder, err := c.Volumes(ctx, nodes)
	return err == nil && project.Owned(folder)
}

// ownClusters returns the clusters whose nodes have an image of pawskind. The table has a cluster and an image a line.
func ownClusters(table string) []string {
	var names []string
	for line := range strings.Lines(table) {
		name, image, _ := strings.Cut(strings.TrimSpace(line), " ")
		if strings.HasPrefix(image, images.Registry+"/") && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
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
func (found Installed) Remove(ctx context.Context, e *engine.Engine, p *progress.Progress, log cluster.Logger) error {
	for i, name := range found.Clusters {
		p.Show(50*i/len(found.Clusters), "Deleting the cluster %s", name)
		err := errors.Join(composebridge.Proxy{Engine: e, Cluster: name}.Remove(ctx), cluster.New(e, name, log).Delete(ctx))
		if err != nil {
			return err
		}
	}
	cluster.DeleteStores(ctx, e, "")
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
