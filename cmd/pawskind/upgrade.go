package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) upgrade() *cobra.Command {
	c := &cobra.Command{
		Use: "upgrade", Args: arguments(cobra.NoArgs), Short: "Upgrade a database to a newer version",
	}
	var rehearse bool
	postgres := &cobra.Command{
		Use: "postgres [VERSION]", Args: arguments(cobra.MaximumNArgs(1)),
		Short: "Run a newer version of PostgreSQL with the same data",
		Long: `Without a version, or with the present major one, it builds the image of PostgreSQL with the newest
packages and restarts the members with it, one at a time, the leader last.

Another major version first reads a copy of the data, while the stack runs on. Then the stack starts
again with that version and all data. If anything fails, the old version continues.`,
		Example: `  pawskind upgrade postgres
  pawskind upgrade postgres 18 --rehearse
  pawskind upgrade postgres 18`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.UpgradePostgres(c.Context(), append(args, "")[0], rehearse)
		}),
	}
	postgres.Flags().BoolVar(&rehearse, "rehearse", false, "only try another major version on a copy of the data")
	c.AddCommand(postgres)
	return c
}
