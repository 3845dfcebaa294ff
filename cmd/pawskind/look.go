package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/logs/reader"
)

func (r *root) logs() *cobra.Command {
	var o reader.Options
	c := &cobra.Command{
		Use: "logs [SERVICE...]", Args: arguments(cobra.ArbitraryArgs),
		Short: "Search and follow the logs of all or some services, merged by time",
		Long: `Shows the messages of all services in one format, including those of deleted pods and of earlier clusters.
Elections, restarts, rotations and injected faults are marked. Messages are kept for 7 days, or up to 2 GB.`,
		Example: `  pawskind logs patroni --tail 50
  pawskind logs backend redis-1 -f
  pawskind logs --grep "connection refused" --since 1h
  pawskind logs --level error
  pawskind logs --trace 70891c55-08f3-46de-bd37-b8654b6988f9
  pawskind logs --query 'status:>=500 duration_ms:>200'`,
		ValidArgsFunction: r.completeServices,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			o.Services = args
			return app.Logs(c.Context(), o)
		}),
	}
	flags := c.Flags()
	flags.BoolVarP(&o.Follow, "follow", "f", false, "follow new messages")
	flags.IntVar(&o.Tail, "tail", 200, "number of the newest messages; -1 for all")
	flags.DurationVar(&o.Since, "since", 0, "only messages newer than this, such as 10m")
	flags.StringVarP(&o.Text, "grep", "g", "", "only messages with these words; * stands for any characters")
	flags.StringVarP(&o.Level, "level", "l", "", "only messages of this level or worse: debug, info, warn, error, fatal")
	flags.StringVar(&o.Trace, "trace", "", "only messages of the request with this trace id")
	flags.StringVar(&o.Query, "query", "", "only messages that match this LogsQL expression")
	_ = c.RegisterFlagCompletionFunc("level", cobra.FixedCompletions(
		[]string{"debug", "info", "warn", "error", "fatal"}, cobra.ShellCompDirectiveNoFileComp))
	return c
}

func (r *root) inspect() *cobra.Command {
	var watch bool
	c := &cobra.Command{
		Use: "inspect SERVICE", Args: arguments(cobra.ExactArgs(1)),
		Short: "Show the internal state of etcd, postgres, redis or an app",
		Long: `Shows what a debugger of the service asks for:
  etcd      members, roles, term, size, keys by prefix
  postgres  members, lag, history of leaders, replication slots, open transactions, locks
  redis     servers, Sentinels, lag, memory, keys, slow commands
  APP       pods, restarts and the answer of the readiness endpoint`,
		Example:           "  pawskind inspect postgres --watch\n  pawskind inspect etcd -o json",
		ValidArgsFunction: r.completeServices,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.Inspect(c.Context(), args[0], watch)
		}),
	}
	c.Flags().BoolVarP(&watch, "watch", "w", false, "repeat every two seconds until Ctrl-C")
	return c
}

func (r *root) top() *cobra.Command {
	var all, watch bool
	c := &cobra.Command{
		Use: "top", Args: arguments(cobra.NoArgs),
		Short:   "Show what each member and the machine use, compared with their limits",
		Example: "  pawskind top --watch",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.Top(c.Context(), all, watch)
		}),
	}
	c.Flags().BoolVarP(&all, "all", "A", false, "include the pods of Kubernetes and of pawskind itself")
	c.Flags().BoolVarP(&watch, "watch", "w", false, "repeat every two seconds until Ctrl-C")
	return c
}

func (r *root) support() *cobra.Command {
	var file string
	c := &cobra.Command{
		Use: "support", Args: arguments(cobra.NoArgs),
		Short:   "Write an archive for a bug report: versions, conditions, events and logs, without secrets",
		Example: "  pawskind support",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.Support(c.Context(), file)
		}),
	}
	c.Flags().StringVar(&file, "file", "", "name of the archive (default: pawskind-support-TIME.tar.gz)")
	return c
}
