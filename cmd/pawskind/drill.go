package main

import (
	"errors"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/drill/apprunner"
	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/command/drill/runner"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/drill"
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
the data of every member. Exit status 5 if a write is lost that must not be.

These scenarios test the databases. To test your own apps: pawskind drill app`,
		Example:           "  pawskind drill app\n  pawskind drill list\n  pawskind drill leader-kill --runs 5",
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
		Example: "  pawskind drill list",
		RunE:    r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.DrillList() }),
	}, r.drillApp())
	return c
}

func (r *root) drillApp() *cobra.Command {
	var o apprunner.Options
	c := &cobra.Command{
		Use: "app [-- COMMAND...]", Short: "Test whether your apps survive a failover",
		Args: arguments(func(c *cobra.Command, args []string) error {
			if len(args) > 0 && c.ArgsLenAtDash() != 0 {
				return errors.New("a command comes after --, and a file of requests after --requests")
			}
			return nil
		}),
		Long: `Breaks the apps' connections to PostgreSQL and Redis as failovers in production do,
and checks that the apps recover. With --requests, it also counts the writes that
were lost or doubled. With a command, that runs again and again as the load.

The apps are restarted. Afterwards the data is as before, also after Ctrl-C.
Exit status 5 if an app fails, or if no write of it met a fault.`,
		Example: `  pawskind drill app
  pawskind drill app --requests orders.http
  pawskind drill app --like rds -- npm test`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			if o.Command = args; o.Folder == "" {
				o.Folder = filepath.Join(app.Config.Local(), "drills")
			}
			return app.DrillApp(c.Context(), o)
		}),
	}
	var kinds []string
	for _, kind := range appverdict.Kinds() {
		kinds = append(kinds, string(kind))
	}
	f := c.Flags()
	f.StringVar(&o.Requests, "requests", "", "a .http file whose writes have {{$uuid}} as their mark")
	f.StringVar(&o.Like, "like", "", "kinds and durations of "+strings.Join(appverdict.Providers(), ", "))
	f.StringSliceVar(&o.Kinds, "kind", nil, "only these kinds: "+strings.Join(kinds, ", "))
	f.StringVar(&o.Database, "database", "", "only postgres or redis")
	f.StringVar(&o.Write, "write", "", "only the faults that are aimed at this write, such as 'INSERT orders'")
	f.DurationVar(&o.Limit, "limit", apprunner.DefaultLimit, "how long an app may take after the database is back")
	f.BoolVar(&o.KeepData, "keep-data", false, "do not put the data back afterwards, which is faster")
	f.StringVar(&o.Folder, "reports", "", "folder for the HTML, JSON and JUnit reports (default: .local/drills)")
	complete(c, "like", appverdict.Providers()...)
	complete(c, "kind", kinds...)
	complete(c, "database", naming.Postgres, naming.Redis)
	return c
}
