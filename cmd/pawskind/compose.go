package main

import (
	"os"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

// compose returns the commands that Docker Compose runs for a service with "provider: {type: pawskind}".
func (r *root) compose() *cobra.Command {
	provider := cli.Provider{Out: os.Stdout}
	c := &cobra.Command{
		Use: "compose", Hidden: true, Short: "Run databases for Docker Compose", Args: arguments(cobra.NoArgs),
	}
	c.PersistentFlags().StringVar(&provider.Project, "project-name", "", "name of the Compose project")
	add := func(name, short string, do func(c *cobra.Command, app *cli.App, service string) error) {
		c.AddCommand(&cobra.Command{
			Use: name + " SERVICE", Short: short, Args: arguments(cobra.ExactArgs(1)),
			// The options of the service are in the Compose file, too.
			FParseErrWhitelist: cobra.FParseErrWhitelist{UnknownFlags: true},
			RunE: func(c *cobra.Command, args []string) error {
				return provider.Run(c.Context(), r.app, func(app *cli.App) error { return do(c, app, args[0]) })
			},
		})
	}
	add("up", "Start the databases", func(c *cobra.Command, app *cli.App, service string) error {
		return provider.Up(c.Context(), app, service)
	})
	add("stop", "Stop the databases", func(c *cobra.Command, app *cli.App, _ string) error {
		return provider.Stop(c.Context(), app)
	})
	add("down", "Delete the cluster; data is kept", func(c *cobra.Command, app *cli.App, _ string) error {
		return provider.Down(c.Context(), app)
	})
	c.AddCommand(&cobra.Command{
		Use: "metadata", Short: "Describe the options", Args: arguments(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error { return cli.Metadata(os.Stdout) },
	})
	return c
}
