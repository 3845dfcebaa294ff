package main

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/backup"
)

func (r *root) backup() *cobra.Command {
	var o backup.Order
	c := &cobra.Command{
		Use: "backup [NAME]", Args: arguments(cobra.MaximumNArgs(1)),
		Short: "Write dumps of all databases in their own formats",
		Long: `Writes postgres.dump, etcd.snapshot and redis.rdb into a folder of .local/backups. All of
them have the data of the same instant, and the stack runs on meanwhile. pg_restore, etcdutl
and redis-server can read them without pawskind.

Volumes of apps are not part of it: see pawskind snapshot.`,
		Example: `  pawskind backup
  pawskind backup before-upgrade --verify
  pawskind backup --keep 7 --yes`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			if len(args) > 0 {
				o.Name = args[0]
			}
			if c.Flags().Changed("keep") && o.Newest < 1 {
				return usage(errors.New("--keep must be 1 or more"))
			}
			return app.Backup(c.Context(), o)
		}),
	}
	c.Flags().BoolVar(&o.Verify, "verify", false, "restore the backup for a test, and compare all rows and keys")
	c.Flags().BoolVar(&o.Snapshot, "snapshot", false, "also save a snapshot of the same name")
	c.Flags().IntVar(&o.Newest, "keep", 0, "delete all but this many of the backups that have no name of their own")
	return c
}

func (r *root) restore() *cobra.Command {
	return &cobra.Command{
		Use: "restore [NAME|FOLDER|FILE]", Args: arguments(cobra.MaximumNArgs(1)),
		Short: "Put back a backup or a snapshot, or bring the data of another database",
		Long: `Replaces the data of the running databases by that of a backup or a snapshot, by default
the newest of both kinds. If both have the NAME, it takes the snapshot. A backup can be of
another project or of an older version. The present data is kept as a snapshot, to which you
can go back with the same command.

A FILE is a dump of a database that pawskind does not run: by pg_dump, in any of its
formats, or an RDB file of Redis. It replaces the data of that database only.`,
		Example: `  pawskind restore
  pawskind restore .local/backups/latest
  docker compose exec -T db pg_dump -U shop shop > shop.sql && pawskind restore shop.sql`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.RestoreData(c.Context(), append(args, "")[0])
		}),
	}
}
