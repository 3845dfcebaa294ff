// Package remove deletes what pawskind has put on this machine.
package remove

import (
	"context"
	"errors"

	"github.com/paws360/pawskind/internal/command/composebridge"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/secrets"
	"github.com/paws360/pawskind/internal/host/workspace"
)

// Reset deletes a project's cluster with all its data. It deletes the generated secrets too, unless another cluster of
// the project uses them.
func Reset(ctx context.Context, w *workspace.Workspace, p *progress.Progress) error {
	unlock, err := w.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	data, err := w.Data(ctx)
	if err != nil {
		return err
	}
	c, _, err := w.OwnCluster(ctx)
	if err != nil {
		return err
	}
	p.Show(10, "Deleting the cluster %s", w.Config.Name)
	err = c.Delete(ctx)
	if err == nil {
		w.Config.ForgetPause()
		w.Config.Known().Forget()
		p.Show(60, "Deleting all data")
		err = errors.Join(data.Delete(ctx, w.Config.ClusterData()), w.Config.Joining(nil).KeepJoined())
	}
	if err == nil && !datadir.AnyOther(w.Config.DataDir, "") {
		err = secrets.DeleteGenerated(w.Config.SecretsFile())
	}
	Leftovers(ctx, data.Engine, w.Config.Name)
	return err
}

// Leftovers deletes what a deleted cluster leaves: the way from Docker Compose to it, the volumes with the images of
// its nodes, and the network. All kind clusters share it, so it is removed only if no other one uses it.
func Leftovers(ctx context.Context, e *engine.Engine, name string) {
	_ = composebridge.Proxy{Engine: e, Cluster: name}.Remove(ctx)
	_ = cluster.New(e, name, cluster.Logger{}).Unpublish(ctx)
	cluster.DeleteStores(ctx, e, name)
	cluster.RemoveNetwork(ctx, e)
}
