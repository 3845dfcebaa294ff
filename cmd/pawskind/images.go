package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) imagesPull() *cobra.Command {
	return &cobra.Command{
		Use: "pull", Args: arguments(cobra.NoArgs),
		Short:   "Pull newer versions of the images that the project's files name",
		Example: "  pawskind images pull",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.ImagesPull(c.Context()) }),
	}
}
