package main

import (
	"time"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/up"
	"github.com/paws360/pawskind/internal/host/project"
)

func (r *root) up() *cobra.Command {
	var o cli.UpOptions
	var timeout time.Duration
	var databasesOnly bool
	c := &cobra.Command{
		Use: "up", Aliases: []string{"start"}, Args: arguments(cobra.NoArgs),
		Short: "Start the stack; build what is missing first",
		Long: `Starts the stack. It continues an interrupted start, starts a stopped cluster, and
updates a running one. You can run it at any time.

It checks the machine first and reports all problems together. If the start fails,
it removes the cluster that it created. Data is always kept.`,
		Example: `  pawskind up
  pawskind up --dry-run
  pawskind up --databases-only`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			if c.Flags().Changed("timeout") {
				app.Config.Timeout = timeout
			}
			if c.Flags().Changed("databases-only") {
				o.DatabasesOnly = &databasesOnly
			}
			return app.Up(c.Context(), o)
		}),
	}
	c.Flags().StringVar(&r.flags.nodes, "nodes", "", "number of the cluster's nodes")
	c.Flags().StringVar(&r.flags.profile, "profile", "", "full (highly available) or fast (single members)")
	complete(c, "profile", project.ProfileFull, project.ProfileFast)
	c.Flags().StringVar(&r.flags.environment, "environment", "", "file of the PawsEnvironment, instead of the project's")
	c.Flags().BoolVar(&o.Wait, "wait", true, "wait until everything is healthy")
	c.Flags().DurationVar(&timeout, "timeout", 5*time.Minute, "how long to wait for a healthy environment")
	c.Flags().BoolVar(&o.DryRun, "dry-run", false, "print what would be started, and start nothing")
	c.Flags().StringSliceVar(&o.With, "with", nil,
		"metrics: also collect the metrics of all services, until 'pawskind down'")
	complete(c, "with", up.Metrics)
	c.Flags().BoolVar(&databasesOnly, "databases-only", false,
		"leave all other services to Docker Compose, until 'pawskind up --databases-only=false'")
	c.Flags().BoolVar(&o.Retain, "retain", false, "keep the cluster when the start fails")
	return c
}

func (r *root) stop() *cobra.Command {
	return &cobra.Command{
		Use: "stop", Args: arguments(cobra.NoArgs),
		Short:   "Stop the stack; cluster and data are kept",
		Example: "  pawskind stop",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Stop(c.Context()) }),
	}
}

func (r *root) down() *cobra.Command {
	var volumes, clean bool
	var confirm string
	c := &cobra.Command{
		Use: "down", Args: arguments(cobra.NoArgs),
		Short:   "Delete the cluster; data is kept",
		Example: "  pawskind down",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			if clean && !volumes {
				return app.DownClean(c.Context())
			}
			return app.Down(c.Context(), volumes, confirm)
		}),
	}
	c.Flags().BoolVar(&clean, "clean", false, "delete also the network, and the volumes with the images of the nodes")
	c.Flags().BoolVar(&volumes, "volumes", false, "delete all data too")
	c.Flags().StringVar(&confirm, "confirm", "", "with --volumes: "+cli.Phrase)
	return c
}

func (r *root) reset() *cobra.Command {
	var confirm string
	c := &cobra.Command{
		Use: "reset", Args: arguments(cobra.NoArgs),
		Short:   "Delete the cluster, all data and the generated secrets",
		Example: "  pawskind reset",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.Reset(c.Context(), confirm)
		}),
	}
	c.Flags().StringVar(&confirm, "confirm", "", cli.Phrase)
	return c
}

func (r *root) uninstall() *cobra.Command {
	return &cobra.Command{
		Use: "uninstall", Args: arguments(cobra.NoArgs),
		Short:   "Delete all clusters, images and caches of pawskind; data is kept",
		Example: "  pawskind uninstall",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Uninstall(c.Context()) }),
	}
}

func (r *root) status() *cobra.Command {
	return &cobra.Command{
		Use: "status", Args: arguments(cobra.NoArgs),
		Short:   "Show cluster, conditions, members and addresses",
		Example: "  pawskind status -o json",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Status(c.Context()) }),
	}
}

func (r *root) health() *cobra.Command {
	var o cli.HealthOptions
	var timeout time.Duration
	c := &cobra.Command{
		Use: "health", Args: arguments(cobra.NoArgs),
		Short:   "Check every member; exit status 5 if one is unhealthy",
		Example: "  pawskind health --wait --timeout 2m",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			if c.Flags().Changed("timeout") {
				app.Config.Timeout = timeout
			}
			return app.Health(c.Context(), o)
		}),
	}
	c.Flags().BoolVar(&o.Wait, "wait", false, "wait until everything is healthy")
	c.Flags().BoolVar(&o.Strict, "strict", false, "also fail on errors in recent logs")
	c.Flags().DurationVar(&timeout, "timeout", 5*time.Minute, "how long to wait")
	return c
}

func (r *root) restart() *cobra.Command {
	return &cobra.Command{
		Use: "restart SERVICE", Args: arguments(cobra.ExactArgs(1)),
		Short: "Restart one service or pod, one member at a time",
		Example: `  pawskind restart backend
  pawskind restart patroni
  pawskind restart redis-2`,
		ValidArgsFunction: r.completeServices,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.Restart(c.Context(), args[0])
		}),
	}
}

func (r *root) completeServices(c *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	app, err := r.app()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return app.Services(c.Context(), c.Name() == "logs"), cobra.ShellCompDirectiveNoFileComp
}

func (r *root) images() *cobra.Command {
	c := &cobra.Command{Use: "images", Short: "List, build, load and push images", Args: arguments(cobra.NoArgs)}
	var force bool
	build := &cobra.Command{
		Use: "build [IMAGE...]", Short: "Build missing images",
		Example: "  pawskind images build etcd",
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.ImagesBuild(c.Context(), args, force)
		}),
	}
	build.Flags().BoolVar(&force, "force", false, "build existing images too, without the build cache")
	c.AddCommand(
		&cobra.Command{
			Use: "list", Short: "Show which images exist", Args: arguments(cobra.NoArgs),
			Example: "  pawskind images list",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.ImagesList(c.Context()) }),
		},
		build,
		&cobra.Command{
			Use: "load", Short: "Load the environment's images into the running cluster", Args: arguments(cobra.NoArgs),
			Example: "  pawskind images load",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.ImagesLoad(c.Context()) }),
		},
		&cobra.Command{
			Use: "push REGISTRY [IMAGE...]", Short: "Push images to a registry, for a cluster elsewhere",
			Example: `  pawskind images push ghcr.io/me
  pawskind images push localhost:5000 etcd redis -o json`,
			Args: arguments(cobra.MinimumNArgs(1)), ValidArgsFunction: completeImages,
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.ImagesPush(c.Context(), args[0], args[1:])
			}),
		},
		r.sbom(),
		r.imagesPull(),
	)
	return c
}

func (r *root) sbom() *cobra.Command {
	var folder string
	c := &cobra.Command{
		Use: "sbom [IMAGE...]", Short: "List the packages in images",
		Long: `Lists the Debian packages, Go modules, npm packages and Maven artifacts that are in
the images: in all of them, or in the named ones.

With --write, it writes a CycloneDX document IMAGE.cdx.json for each image, which
vulnerability scanners can read.`,
		Example: `  pawskind images sbom
  pawskind images sbom etcd
  pawskind images sbom --write sbom`,
		ValidArgsFunction: completeImages,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.ImagesSBOM(c.Context(), args, folder)
		}),
	}
	c.Flags().StringVar(&folder, "write", "", "write a CycloneDX document of each image into this folder")
	return c
}

func completeImages(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return cli.ImageNames(), cobra.ShellCompDirectiveNoFileComp
}

func (r *root) configView() *cobra.Command {
	c := &cobra.Command{Use: "config", Short: "Show the current configuration", Args: arguments(cobra.NoArgs)}
	c.AddCommand(&cobra.Command{
		Use: "view", Short: "Show each setting, its value and its source", Args: arguments(cobra.NoArgs),
		Example: "  pawskind config view",
		RunE:    r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.ConfigView() }),
	})
	return c
}

func (r *root) version() *cobra.Command {
	return &cobra.Command{
		Use: "version", Args: arguments(cobra.NoArgs),
		Short:   "Show the versions of client, cluster and operator",
		Example: "  pawskind version",
		RunE: func(c *cobra.Command, _ []string) error {
			app, err := r.app()
			if err != nil {
				app = cli.New(r.ui, nil, version) // show the version even if the configuration is invalid
			}
			return app.ShowVersion(c.Context())
		},
	}
}
