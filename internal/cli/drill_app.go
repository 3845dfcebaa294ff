package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/command/drill/apprunner"
	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
)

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
		RunE: r.with(func(c *cobra.Command, app *App, args []string) error {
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

// DrillApp tests whether the project's apps survive failovers.
func (a *App) DrillApp(ctx context.Context, o apprunner.Options) error {
	outcome, err := apprunner.Drill(ctx, a.Workspace, a.UI, o)
	if err != nil {
		return err
	}
	if err := a.Show(outcome.Result, func(out io.Writer) { a.printAppDrill(out, outcome) }); err != nil {
		return err
	}
	return errors.Join(outcome.Result.Problem(), outcome.Failed)
}

func printNotTested(out io.Writer, list []string) {
	if len(list) == 0 {
		return
	}
	_, _ = fmt.Fprintln(out, "Not tested:")
	for _, text := range list {
		_, _ = fmt.Fprintln(out, "  -", text)
	}
	_, _ = fmt.Fprintln(out)
}

func (ui *UI) printAppDrill(out io.Writer, outcome *apprunner.Outcome) {
	printNotTested(out, outcome.Result.NotTested)
	for _, app := range outcome.Result.Apps {
		switch app.Verdict {
		case appverdict.Passed:
			_, _ = fmt.Fprintln(out, ui.Symbol("✓", "OK"), app.Summary())
		case appverdict.Void:
			_, _ = fmt.Fprintln(out, ui.Symbol("?", "VOID"), app.Summary())
		case appverdict.Failed:
			for _, f := range app.Findings {
				_, _ = fmt.Fprintln(out, ui.Symbol("✗", "FAILED"), f.Summary)
				for _, line := range f.Details() {
					_, _ = fmt.Fprintf(out, "    %-6s %s\n", line[0], line[1])
				}
			}
		}
	}
	_, _ = fmt.Fprintln(out)
	for _, file := range outcome.Files {
		_, _ = fmt.Fprintln(out, " ", project.Relative(file))
	}
}
