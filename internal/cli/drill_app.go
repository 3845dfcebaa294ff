package cli

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	appdrill "github.com/paws360/pawskind/internal/command/drill/app"
	"github.com/paws360/pawskind/internal/command/drill/app/plan"
	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
)

func (r *root) drillApp() *cobra.Command {
	var o appdrill.Options
	var check bool
	c := &cobra.Command{
		Use: "app [-- COMMAND...]", Short: "Test whether your apps survive a failover",
		Args: arguments(func(c *cobra.Command, args []string) error {
			if len(args) > 0 && c.ArgsLenAtDash() != 0 {
				return errors.New("a command comes after --, and a file of requests after --requests")
			}
			return nil
		}),
		Long: `Breaks the apps' connections to PostgreSQL and Redis as failovers in production do,
fails both over for real, and checks that the apps recover. With the requests that
drill record has saved, or those of --requests, it also counts the writes that were
lost or doubled. With a command, that runs again and again as the load. A fix in a
URL is tried on the app before it is offered.

While a recording is replayed, apps in the cluster cannot reach the internet. Otherwise
they can, and may send real mail: see --internet. Nothing can block a command, or apps
under pawskind dev, in Docker Compose or of --server.

The apps are restarted. Afterwards the data is as before, also after Ctrl-C.
The reports are written after each trial, and are marked incomplete until the end.
Exit status 5 if an app fails, or if no write of it met a fault. Findings that
drill.accept in pawskind.yaml names do not count. -o github also prints annotations,
and writes a job summary.`,
		Annotations: map[string]string{formats: GitHub},
		Example: `  pawskind drill app
  pawskind drill app --server 3000
  pawskind drill app --requests orders.http --check
  pawskind drill app --like rds -- npm test`,
		RunE: r.with(func(c *cobra.Command, app *App, args []string) error {
			if o.Command = args; o.Folder == "" {
				o.Folder = filepath.Join(app.Config.Local(), "drills")
			}
			if check {
				return app.CheckRequests(c.Context(), o)
			}
			return app.DrillApp(c.Context(), o)
		}),
	}
	var kinds []string
	for _, kind := range plan.Kinds() {
		kinds = append(kinds, string(kind))
	}
	f := c.Flags()
	f.StringVar(&o.Requests, "requests", "",
		"a .http file whose writes have {{$uuid}} as their mark (default: "+appdrill.RecordedFile+", if it exists)")
	f.StringVar(&o.Server, "server", "", serverFlag)
	f.BoolVar(&check, "check", false, "only replay the requests without a fault, and print what each one writes")
	f.StringVar(&o.Environment, "env", "", "environment of the .http file (default: local, dev or the only one)")
	f.StringVar(&o.Like, "like", "", "kinds and durations of "+strings.Join(plan.Providers(), ", "))
	f.StringSliceVar(&o.Kinds, "kind", nil, "only these kinds: "+strings.Join(kinds, ", "))
	f.StringVar(&o.Database, "database", "", "only postgres or redis")
	f.StringVar(&o.Write, "write", "", "only the faults that are aimed at this write, such as 'INSERT orders'")
	f.DurationVar(&o.Limit, "limit", appdrill.DefaultLimit, "how long an app may take after the database is back")
	f.DurationVar(&o.Stall, "stall", 0, "length of a stall or an idle spell (default: 12s, or longer for long timeouts)")
	f.BoolVar(&o.KeepData, "keep-data", false, "do not put the data back afterwards, which is faster")
	f.StringVar(&o.Folder, "reports", "", "folder for the HTML, JSON and JUnit reports (default: .local/drills)")
	internetFlags(c, &o.Internet)
	complete(c, "like", plan.Providers()...)
	complete(c, "kind", kinds...)
	complete(c, "database", naming.Postgres, naming.Redis)
	return c
}

// ignoreBrokenPipe keeps a write to a closed pipe from ending this program before the data is back. Ctrl-C also ends
// the program that reads the output.
func ignoreBrokenPipe() (stop func()) {
	brokenPipe := make(chan os.Signal, 1)
	signal.Notify(brokenPipe, syscall.SIGPIPE)
	return func() { signal.Stop(brokenPipe) }
}

// CheckRequests replays a file of requests without a fault, and prints what each one writes.
func (a *App) CheckRequests(ctx context.Context, o appdrill.Options) error {
	if len(o.Command) > 0 {
		return problem.New(problem.Usage, "--check replays a file of requests, not a command")
	}
	defer ignoreBrokenPipe()()
	return appdrill.CheckRequests(ctx, a.Workspace, a.UI, o, func(replay mask.Masked[*appdrill.Replay]) error {
		if a.Format == GitHub {
			a.printReplay(a.Out, replay)
			return nil
		}
		return a.showVerbatim(replay.Value(), func(out io.Writer) { a.printReplay(out, replay) })
	})
}

// DrillApp tests whether the project's apps survive failovers.
func (a *App) DrillApp(ctx context.Context, o appdrill.Options) error {
	defer ignoreBrokenPipe()()
	o.Show = a.showAppDrill
	outcome, err := appdrill.Drill(ctx, a.Workspace, a.UI, o)
	if err != nil {
		return err
	}
	return errors.Join(outcome.Result.Value().Problem(), outcome.Failed)
}
