package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/command/backup"
)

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
		RunE: r.with(func(c *cobra.Command, app *App, args []string) error {
			return app.RestoreData(c.Context(), append(args, "")[0])
		}),
	}
}

// RestoreData puts back a backup, a snapshot or a dump of somebody else's database.
func (a *App) RestoreData(ctx context.Context, from string) error {
	restored, err := backup.Restore(ctx, a.Workspace, a.UI, from)
	if err != nil || restored == nil { // after a snapshot, the start has shown its result
		return err
	}
	return a.Show(restored, func(out io.Writer) { a.printRestore(out, *restored) })
}

// printRestore prints the result as the specification has it (NFR-MAINT-002).
func (ui *UI) printRestore(out io.Writer, r backup.Restored) {
	say := func(format string, args ...any) { _, _ = fmt.Fprintf(out, format+"\n", args...) }
	say("Restored from backup %s", r.From)
	done := ui.Symbol("✓", "OK")
	if r.PostgresRows != nil {
		say("  %s PostgreSQL: %d rows restored", done, *r.PostgresRows)
	}
	if r.EtcdKeys != nil {
		say("  %s etcd: %d keys restored", done, *r.EtcdKeys)
	}
	if r.RedisKeys != nil {
		say("  %s Redis: %d keys restored", done, *r.RedisKeys)
	}
	ui.Note("It took %.1f s. To go back: pawskind restore %s", r.Seconds, r.Kept)
}
