package cli

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/command/lifecycle/remove"
	"github.com/paws360/pawskind/internal/host/datadir"
)

func (r *root) down() *cobra.Command {
	var volumes, clean bool
	var confirm string
	c := &cobra.Command{
		Use: "down", Args: arguments(cobra.NoArgs),
		Short:   "Delete the cluster; data is kept",
		Example: "  pawskind down",
		RunE: r.with(func(c *cobra.Command, app *App, _ []string) error {
			if clean && !volumes {
				return app.DownClean(c.Context())
			}
			return app.Down(c.Context(), volumes, confirm)
		}),
	}
	c.Flags().BoolVar(&clean, "clean", false, "delete also the network, and the volumes with the images of the nodes")
	c.Flags().BoolVar(&volumes, "volumes", false, "delete all data too")
	c.Flags().StringVar(&confirm, "confirm", "", "with --volumes: "+Phrase)
	return c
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
