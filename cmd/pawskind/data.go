package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/db/migrations"
)

func (r *root) migrate() *cobra.Command {
	var name string
	var o migrations.Options
	c := &cobra.Command{
		Use: "migrate", Args: arguments(cobra.NoArgs),
		Short: "Apply SQL migrations, as Flyway does",
		Long: `Applies the migrations V1__name.sql, V2__name.sql and so on to the PostgreSQL leader, and
waits until the replicas have them. The history table, its checksums and the lock are
those of Flyway, so the app's own Flyway agrees with the result.`,
		Example: `  pawskind db migrate --dry-run
  pawskind db migrate`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Migrate(c.Context(), name, o) }),
	}
	c.PersistentFlags().StringVar(&name, "app", "", "the app whose migrations are meant, if several have any")
	c.Flags().BoolVar(&o.DryRun, "dry-run", false, "run them on a copy, and show changed objects and locks")
	c.Flags().BoolVar(&o.OutOfOrder, "out-of-order", false, "also apply those older than the newest applied one")
	c.Flags().StringVar(&o.Baseline, "baseline", "", "the version up to which the tables exist already")
	c.AddCommand(
		&cobra.Command{
			Use: "status", Args: arguments(cobra.NoArgs), Short: "List the migrations and their states",
			Example: "  pawskind db migrate status",
			RunE: r.with(
				func(c *cobra.Command, app *cli.App, _ []string) error { return app.MigrateStatus(c.Context(), name) },
			),
		},
		&cobra.Command{
			Use: "new NAME", Args: arguments(cobra.ExactArgs(1)), Short: "Write an empty migration with the next version",
			Example: "  pawskind db migrate new 'add room to courses'",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.MigrateNew(c.Context(), name, args[0])
			}),
		},
		&cobra.Command{
			Use: "redo FILE", Args: arguments(cobra.ExactArgs(1)),
			Short:   "Go back to the data from before a migration, and apply its new text",
			Example: "  pawskind db migrate redo V3__add_room.sql",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.MigrateRedo(c.Context(), name, args[0])
			}),
		},
		&cobra.Command{
			Use: "repair FILE", Args: arguments(cobra.ExactArgs(1)),
			Short:   "Make the history agree with a changed or deleted file, without running it",
			Example: "  pawskind db migrate repair V3__add_room.sql",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.MigrateRepair(c.Context(), name, args[0])
			}),
		},
	)
	return c
}

func (r *root) seed() *cobra.Command {
	return &cobra.Command{
		Use: "seed [FILE...]", Args: arguments(cobra.ArbitraryArgs),
		Short:   "Load test data: SQL files, by default those of the apps",
		Example: "  pawskind db seed testdata/courses.sql",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, args []string) error { return app.Seed(c.Context(), args) }),
	}
}

func (r *root) db() *cobra.Command {
	var name string
	run := &cobra.Command{
		Use: "run -- COMMAND", Args: arguments(cobra.MinimumNArgs(1)),
		Short: "Run a command with a migrated database of its own",
		Long: `Creates a database with all migrations, runs the command with the variables that lead to
it, and drops it. Several commands can run at the same time. The variables are PGHOST,
PGUSER and so on, DATABASE_URL, and SPRING_DATASOURCE_URL.`,
		Example: "  pawskind db run -- mvn test",
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.DatabaseRun(c.Context(), name, args)
		}),
	}
	run.Flags().StringVar(&name, "app", "", "the app whose migrations are meant, if several have any")
	c := &cobra.Command{
		Use: "db", Short: "Migrate, seed or reset the database, or get one for a command", Args: arguments(cobra.NoArgs),
	}
	c.AddCommand(r.migrate(), r.seed(), run, &cobra.Command{
		Use: "reset", Args: arguments(cobra.NoArgs),
		Short:   "Replace the project's database by a new one, with migrations and test data",
		Example: "  pawskind db reset",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.DatabaseReset(c.Context()) }),
	})
	return c
}

func (r *root) cache() *cobra.Command {
	c := &cobra.Command{
		Use: "cache", Args: arguments(cobra.NoArgs), Short: "Show and delete what the apps keep in Redis",
		Long: `Shows and deletes what the apps keep in Redis. The name of a cache is what is before ::
in its keys, or before the last colon.`,
	}
	c.AddCommand(
		&cobra.Command{
			Use: "ls", Args: arguments(cobra.NoArgs), Short: "List the caches with their sizes and times to live",
			Example: "  pawskind cache ls",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.CacheLs(c.Context()) }),
		},
		&cobra.Command{
			Use: "get KEY", Args: arguments(cobra.ExactArgs(1)), Short: "Show an entry",
			Example: "  pawskind cache get courses::42",
			RunE: r.with(
				func(c *cobra.Command, app *cli.App, args []string) error { return app.CacheGet(c.Context(), args[0]) },
			),
		},
		&cobra.Command{
			Use: "watch", Args: arguments(cobra.NoArgs), Short: "Show hits, misses and writes of each cache as they happen",
			Example: "  pawskind cache watch",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.CacheWatch(c.Context()) }),
		},
		&cobra.Command{
			Use: "evict NAME", Args: arguments(cobra.ExactArgs(1)), Short: "Delete a cache or a key",
			Example: "  pawskind cache evict courses",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.CacheEvict(c.Context(), args[0])
			}),
		},
		&cobra.Command{
			Use: "flush", Args: arguments(cobra.NoArgs), Short: "Delete all keys",
			Example: "  pawskind cache flush",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.CacheEvict(c.Context(), "") }),
		},
	)
	return c
}

// shells returns the commands that run a database's own client in its pod.
func (r *root) shells() []*cobra.Command {
	var superuser bool
	psql := &cobra.Command{
		Use: "psql [-- ARGUMENTS]", Short: "Run psql on the PostgreSQL leader, as the apps' user",
		Example: `  pawskind psql
  pawskind psql -- -c 'SELECT count(*) FROM courses'
  pawskind psql < report.sql`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.Psql(c.Context(), superuser, args)
		}),
	}
	psql.Flags().BoolVar(&superuser, "superuser", false, "connect as superuser")
	return []*cobra.Command{
		psql,
		{
			Use: "redis-cli [-- ARGUMENTS]", Short: "Run redis-cli on the Redis master, as the apps' user",
			Example: "  pawskind redis-cli -- get greeting",
			RunE: r.with(
				func(c *cobra.Command, app *cli.App, args []string) error { return app.RedisCLI(c.Context(), args) },
			),
		},
		{
			Use: "etcdctl [-- ARGUMENTS]", Short: "Run etcdctl; without arguments it shows all members",
			Example: "  pawskind etcdctl -- get --prefix /service --keys-only",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, args []string) error { return app.Etcdctl(c.Context(), args) }),
		},
	}
}
