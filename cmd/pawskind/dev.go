package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/dev"
	"github.com/paws360/pawskind/internal/command/dev/session"
)

func (r *root) dev() *cobra.Command {
	var o session.Options
	c := &cobra.Command{
		Use: "dev [APP...] [-- COMMAND]", Args: arguments(cobra.ArbitraryArgs),
		Short: "Run apps on this machine in the place of their pods, and serve each saved file",
		Long: `Runs apps on this machine. Once an app is ready, the cluster's requests for it come
here. It reaches the databases and the other apps by the names in its variables.

Node.js projects run with their script "dev". Maven modules with Spring Boot are
compiled and restarted after each save. For anything else, name the command.

When the command ends, or this machine does, the app's pods serve again.`,
		Example: `  pawskind dev
  pawskind dev frontend
  pawskind dev api -- sh -c 'flask run --port $PORT'`,
		ValidArgsFunction: r.completeServices,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			o.Apps = args
			if dash := c.ArgsLenAtDash(); dash >= 0 {
				o.Apps, o.Command = args[:dash], args[dash:]
			}
			return app.Dev(c.Context(), o)
		}),
	}
	c.Flags().BoolVar(&o.Debug, "debug", false, "open a port for a Java debugger")
	c.Flags().StringVar(&o.Launch, "launch", "", "with --debug: write a launch configuration for vscode or intellij")
	complete(c, "launch", dev.VSCode, dev.IntelliJ)
	return c
}

func (r *root) rebuild() *cobra.Command {
	return &cobra.Command{
		Use: "rebuild APP", Args: arguments(cobra.ExactArgs(1)),
		Short:             "Build the image of one app and roll it out; nothing else restarts",
		ValidArgsFunction: r.completeServices,
		Example:           "  pawskind rebuild backend",
		RunE: r.with(
			func(c *cobra.Command, app *cli.App, args []string) error { return app.Rebuild(c.Context(), args[0]) },
		),
	}
}
