package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/command/backup"
)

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
