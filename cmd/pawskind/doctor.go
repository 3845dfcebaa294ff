package main

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) doctor() *cobra.Command {
	var failover, platform bool
	c := &cobra.Command{
		Use: "doctor [APP...]", Args: arguments(cobra.ArbitraryArgs),
		Short: "Explain why an app does not work, and what to change",
		Long: `Checks the apps of the environment, or the named ones: whether they run, on which
port they listen, and what their logs say. For each problem it names the change.
Errors in the log of an app that serves requests are warnings: the exit status is 0.

With --failover, it restarts the apps, breaks their connections to the databases, and
reports whether they recover. That is the short form of pawskind drill app.

With --platform, it tests this machine and its container engine instead. That needs no
cluster, takes about half a minute, and removes all that it creates.`,
		Example: `  pawskind doctor
  pawskind doctor backend
  pawskind doctor --failover
  pawskind doctor --platform`,
		ValidArgsFunction: r.completeServices,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			if platform && (failover || len(args) > 0) {
				return usage(errors.New("--platform tests the machine, and takes no app and no --failover"))
			}
			if platform {
				return app.DoctorPlatform(c.Context())
			}
			if failover {
				return app.DoctorFailover(c.Context())
			}
			return app.Doctor(c.Context(), args)
		}),
	}
	c.Flags().BoolVar(&failover, "failover", false, "test whether the apps recover from a failover")
	c.Flags().BoolVar(&platform, "platform", false, "test what pawskind assumes about this machine")
	return c
}
