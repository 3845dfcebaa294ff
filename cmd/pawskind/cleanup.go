package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) cleanup() *cobra.Command {
	var list bool
	c := &cobra.Command{
		Use: "cleanup", Args: arguments(cobra.NoArgs),
		Short: "List what uses disk space, and delete what can be made again",
		Long: `Lists images, volumes, logs, snapshots and everything else that takes room, with the command
that deletes it. After a question it deletes only what nothing uses and what can be made again.
Databases, snapshots and backups stay.`,
		Example: `  pawskind cleanup --list
  pawskind cleanup`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Cleanup(c.Context(), list) }),
	}
	c.Flags().BoolVar(&list, "list", false, "only list it")
	return c
}
