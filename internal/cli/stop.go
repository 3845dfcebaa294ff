package cli

import (
	"context"
	"fmt"

	"github.com/paws360/pawskind/internal/command/lifecycle/pause"
	"github.com/paws360/pawskind/internal/command/lifecycle/remove"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/problem"
)

// Phrase must be typed to delete data.
const Phrase = "yes-delete-all-data"

// Stop stops the cluster's nodes. Containers and data are kept.
func (a *App) Stop(ctx context.Context) error {
	before, seconds, err := pause.Stop(ctx, a.Workspace, a.UI)
	switch {
	case err != nil:
		return err
	case before == cluster.Absent:
		a.Note("The cluster %s does not exist; there is nothing to stop.", a.Config.Name)
	case before == cluster.Stopped:
		a.Note("The cluster %s is stopped already.", a.Config.Name)
	default:
		a.Done("Stopped in %.1f s. All data is kept; pawskind up starts it again.", seconds)
	}
	return nil
}

// Down deletes the cluster. It keeps the data unless volumes is set.
func (a *App) Down(ctx context.Context, volumes bool, confirmation string) error {
	if volumes {
		return a.Reset(ctx, confirmation)
	}
	existed, seconds, err := remove.Down(ctx, a.Workspace, a.UI)
	switch {
	case err != nil:
		return err
	case !existed:
		a.Note("The cluster %s does not exist; there is nothing to delete.", a.Config.Name)
	default:
		a.Done("Deleted in %.1f s. All data is kept in %s, and the images of apps in the container engine.",
			seconds, datadir.Describe(a.Config.ClusterData()))
	}
	return nil
}

// DownClean deletes the cluster, complete or not, with its network and volumes. It keeps the data.
func (a *App) DownClean(ctx context.Context) error {
	if err := a.Down(ctx, false, ""); err != nil {
		return err
	}
	e, err := a.Engine(ctx)
	if err != nil {
		return err
	}
	remove.Leftovers(ctx, e, a.Config.Name)
	return nil
}

// Reset deletes the cluster, all its data and the generated secrets.
func (a *App) Reset(ctx context.Context, confirmation string) error {
	if err := kube.CheckData(a.Config.ClusterData()); err != nil {
		return err
	}
	if err := a.confirmReset(confirmation, datadir.Describe(a.Config.ClusterData())); err != nil {
		return err
	}
	p := a.Progress()
	err := remove.Reset(ctx, a.Workspace, p)
	_, seconds := p.Finish()
	if err != nil {
		return err
	}
	a.Done("Cluster, data and generated secrets are deleted (%.1f s).", seconds)
	return nil
}

func (ui *UI) confirmReset(confirmation, folder string) error {
	if confirmation == "" && ui.Asks {
		_, _ = fmt.Fprintf(ui.Err, "%s This will DELETE all data volumes (PostgreSQL, etcd, Redis)\n  in %s\n",
			ui.Symbol("⚠ WARNING:", "WARNING:"), folder)
		confirmation = ui.ask("Type '" + Phrase + "' to confirm: ")
	}
	if confirmation != Phrase {
		return problem.New(problem.NotConfirmed, "nothing was deleted: you did not type %s", Phrase)
	}
	return nil
}
