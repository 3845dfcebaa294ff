package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/command/upgrade"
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
		RunE: r.with(func(c *cobra.Command, app *App, args []string) error {
			return app.UpgradePostgres(c.Context(), append(args, "")[0], rehearse)
		}),
	}
	postgres.Flags().BoolVar(&rehearse, "rehearse", false, "only try another major version on a copy of the data")
	c.AddCommand(postgres)
	return c
}

// UpgradePostgres runs the newest minor version of PostgreSQL, or takes the data to another major version. With
// rehearse, it only tries the latter.
func (a *App) UpgradePostgres(ctx context.Context, wanted string, rehearse bool) error {
	result, err := upgrade.Run(ctx, a.Workspace, a.UI, upgrade.Options{Version: wanted, Rehearse: rehearse})
	if err != nil || result == nil { // another major version has shown its result
		return err
	}
	return a.Show(result, func(out io.Writer) {
		if result.To == result.From {
			_, _ = fmt.Fprintf(out, "%s PostgreSQL %s is the newest version.\n", a.Symbol("✓", "OK"), result.To)
			return
		}
		_, _ = fmt.Fprintf(out, "%s PostgreSQL is %s now. It was %s.\n", a.Symbol("✓", "OK"), result.To, result.From)
	})
}
