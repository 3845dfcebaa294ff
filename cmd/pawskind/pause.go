package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) pause() *cobra.Command {
	return &cobra.Command{
		Use: "pause", Args: arguments(cobra.NoArgs),
		Short:   "Freeze the stack; it keeps its memory, but uses no CPU",
		Example: "  pawskind pause",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Pause(c.Context()) }),
	}
}

func (r *root) resume() *cobra.Command {
	return &cobra.Command{
		Use: "resume", Args: arguments(cobra.NoArgs),
		Short: "Continue a paused stack, and wait until a failover would work",
		Long: `Continues a stack that was paused, or whose machine slept. It waits until the databases accept
writes, and until a standby would take over if a leader failed. Only members that do not recover
by themselves are restarted.`,
		Example: "  pawskind resume",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Resume(c.Context()) }),
	}
}

func (r *root) timeSync() *cobra.Command {
	return &cobra.Command{
		Use: "time-sync", Args: arguments(cobra.NoArgs),
		Short:   "Compare the clocks after the machine slept, and correct this system's one",
		Example: "  pawskind time-sync",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.TimeSync(c.Context()) }),
	}
}
