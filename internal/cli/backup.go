package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/paws360/pawskind/internal/command/backup"
	"github.com/paws360/pawskind/internal/command/backup/backupformat"
	"github.com/paws360/pawskind/internal/host/project"
)

// Backup writes dumps of all databases as they are at one instant.
func (a *App) Backup(ctx context.Context, o backup.Order) error {
	saved, err := backup.Save(ctx, a.Workspace, a.UI, o)
	if err != nil {
		return err
	}
	return a.Show(saved, func(out io.Writer) { a.printBackup(out, saved) })
}

// printBackup prints the result as the specification has it (NFR-MAINT-002).
func (ui *UI) printBackup(out io.Writer, r backup.Saved) {
	say := func(format string, args ...any) { _, _ = fmt.Fprintf(out, format+"\n", args...) }
	say("Backup created: %s/", project.Relative(r.Folder))
	contents := map[string]string{
		backupformat.PostgresFile: fmt.Sprintf("PostgreSQL pg_dump): %d rows", r.PostgresRows),
		backupformat.RolesFile:    "PostgreSQL pg_dumpall --globals-only)",
		backupformat.EtcdFile:     fmt.Sprintf("etcdctl snapshot save): %d keys", r.EtcdKeys),
		backupformat.RedisFile:    fmt.Sprintf("Redis BGSAVE): %d keys", r.RedisKeys),
	}
	for _, file := range r.Files {
		say("  - %s (%s", file.Name, cmp.Or(contents[file.Name], "PostgreSQL pg_dump)"))
	}
	if r.Verified {
		say("%s Restored for a test: all rows and keys are there", ui.Symbol("✓", "OK"))
	}
	if len(r.Deleted) > 0 {
		say("Deleted: %s", strings.Join(r.Deleted, ", "))
	}
	ui.Note("It took %.1f s. The databases were frozen for %.1f s.", r.Seconds, r.Frozen)
}
