package main

import (
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/drill"
	"github.com/paws360/pawskind/internal/drill/runner"
)

func (r *root) drill() *cobra.Command {
	var o runner.Options
	var names []string
	for _, s := range drill.Scenarios() {
		names = append(names, s.Name)
	}
	c := &cobra.Command{
		Use: "drill SCENARIO", Args: arguments(cobra.ExactArgs(1)),
		Short: "Inject a fault while clients write, and report lost writes",
		Long: `Clients write to PostgreSQL, Redis and etcd over every route that apps use. Meanwhile
a fault is injected and undone. Afterwards the acknowledged writes are compared with
the data of every member. Exit status 5 if a write is lost that must not be.`,
		Example:           "  pawskind drill list\n  pawskind drill leader-kill --runs 5",
		ValidArgsFunction: cobra.FixedCompletions(names, cobra.ShellCompDirectiveNoFileComp),
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			o.Scenario = args[0]
			if o.Folder == "" {
				o.Folder = filepath.Join(app.Config.Local(), "drills")
			}
			return app.Drill(c.Context(), o)
		}),
	}
	c.Flags().IntVar(&o.Runs, "runs", 1, "number of runs")
	c.Flags().IntVar(&o.Writers, "writers", 2, "number of clients on each route")
	c.Flags().StringVar(&o.Folder, "reports", "", "folder for the reports (default: .local/drills)")
	c.AddCommand(&cobra.Command{
		Use: "list", Args: arguments(cobra.NoArgs), Short: "List the scenarios",
		RunE: r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.DrillList() }),
	})
	return c
}
