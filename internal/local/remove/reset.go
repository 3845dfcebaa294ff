// Package remove deletes what pawskind has put on this machine.
package remove

import (
	"context"
	"errors"
	"strings"

	"github.com/paws360/pawskind/internal/local/cluster"
	"github.com/paws360/pawskind/internal/local/datadir"
	"github.com/paws360/pawskind/internal/local/engine"
	"github.com/paws360/pawskind/internal/local/join"
	"github.com/paws360/pawskind/internal/local/workspace"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/secrets"
)

// Reset deletes a project's cluster with all its data. It deletes the generated secrets too, unless another cluster of
// the project uses them.
func Reset(ctx context.Context, w *workspace.Workspace, p *progress.Progress) error {
	unlock, err := w.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	e, err := w.Engine(ctx)
	if err != nil {
		return err
	}
	c, nodes, err := w.OwnCluster(ctx)
	if err != nil {
		return err
	}
	image := ""
	if len(nodes) > 0 {
		out, err := e.Output(ctx, "inspect", "--format", "{{.Config.Image}}", nodes[0].Name)
		if err == nil {
			image = strings.TrimSpace(string(out))
		}
	}
	p.Show(10, "Deleting the cluster %s", w.Config.Name)
	err = c.Delete(ctx)
	if err == nil {
		w.Config.ForgetPause()
		p.Show(60, "Deleting all data")
		w.Config.Join(nil)
		err = errors.Join(datadir.Delete(ctx, e, image, w.Config.ClusterData()), w.Config.KeepJoined())
	}
	if err == nil && !datadir.AnyOther(w.Config.DataDir, "") {
		err = secrets.DeleteGenerated(w.Config.SecretsFile())
	}
	Leftovers(ctx, e, w.Config.Name)
	return err
}

// Leftovers deletes what a deleted cluster leaves: the way from Docker Compose to it, the volumes with the images of
// its nodes, and the network. All kind clusters share it, so it is removed only if no other one uses it.
func Leftovers(ctx context.Context, e *engine.Engine, name string) {
	_ = join.Proxy{Engine: e, Cluster: name}.Remove(ctx)
	cluster.DeleteStores(ctx, e, name)
	_ = e.RemoveNetwork(ctx, "kind")
}
