package remove

import (
	"context"

	"github.com/paws360/pawskind/internal/command/composebridge"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/workspace"
)

// Down deletes a project's cluster, complete or not, and keeps its data. It returns whether the cluster had nodes, and
// the seconds that it took.
func Down(ctx context.Context, w *workspace.Workspace, d progress.Display) (existed bool, seconds float64, err error) {
	unlock, err := w.Config.Lock()
	if err != nil {
		return false, 0, err
	}
	defer unlock()
	c, nodes, err := w.OwnCluster(ctx)
	if err != nil {
		return false, 0, err
	}
	if err := composebridge.Leave(ctx, w); err != nil {
		return false, 0, err
	}
	p := d.Progress()
	p.Show(10, "Deleting the cluster %s", w.Config.Name)
	err = c.Delete(ctx)
	_, seconds = p.Finish()
	if err != nil {
		return false, 0, err
	}
	w.Config.ForgetPause()
	return len(nodes) > 0, seconds, nil
}
