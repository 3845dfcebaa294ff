package main

import (
	"time"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/stack/traces"
)

func (r *root) trace() *cobra.Command {
	c := &cobra.Command{
		Use: "trace ID", Args: arguments(cobra.ExactArgs(1)),
		Short: "Show what a request did in all apps and databases",
		Long: `Shows a request in all apps, PostgreSQL and Redis: how long each step took, which database member answered
in which role, the log messages, and the events that can explain a delay.

ID is the X-Trace-ID of the request, or its W3C trace id. Apps record requests after 'pawskind trace on', which
restarts them. They need not be changed for that.`,
		Example: `  pawskind trace on
  pawskind trace list --slower 500ms
  pawskind trace 70891c55-08f3-46de-bd37-b8654b6988f9
  pawskind trace off`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error { return app.Trace(c.Context(), args[0]) }),
	}
	var o traces.Options
	list := &cobra.Command{
		Use: "list", Args: arguments(cobra.NoArgs), Short: "List the newest requests",
		Example: "  pawskind trace list --slower 500ms",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.TraceList(c.Context(), o) }),
	}
	list.Flags().DurationVar(&o.Since, "since", time.Hour, "only requests newer than this")
	list.Flags().IntVar(&o.Tail, "tail", 50, "number of the newest requests")
	list.Flags().DurationVar(&o.Slower, "slower", 0, "only requests that took at least this long, such as 500ms")
	c.AddCommand(
		&cobra.Command{
			Use: "on [APP...]", Short: "Restart apps so that they record their requests: the named ones, or all of the project",
			ValidArgsFunction: r.completeServices,
			Example:           "  pawskind trace on backend",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.TraceOn(c.Context(), args)
			}),
		},
		&cobra.Command{
			Use: "off", Args: arguments(cobra.NoArgs), Short: "Restart apps so that they record nothing",
			Example: "  pawskind trace off",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.TraceOff(c.Context()) }),
		},
		list,
	)
	return c
}
