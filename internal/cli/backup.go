package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/backup"
	"github.com/paws360/pawskind/internal/backup/keep"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/project"
	"github.com/paws360/pawskind/internal/snapshot"
)

// BackupResult is the output of backup. It starts as that of snapshot save.
type BackupResult struct {
	snapshot.Snapshot
	Folder string        `json:"folder"`
	Files  []backup.File `json:"files"`
	// PostgresRows, EtcdKeys and RedisKeys count what is in the files.
	PostgresRows int64 `json:"postgresRows"`
	EtcdKeys     int   `json:"etcdKeys"`
	RedisKeys    int64 `json:"redisKeys"`
	Verified     bool  `json:"verified"`
	// Deleted are the older backups that were deleted.
	Deleted []string `json:"deleted,omitempty"`
	Seconds float64  `json:"totalSeconds"`
}

func (a *App) backups(p *progress.Progress) keep.Keeper {
	return keep.Keeper{Workspace: a.Workspace, Progress: p}
}

// Backup writes dumps of all databases as they are at one instant. Without a name, the time is the name. All backups
// but the newest ones without a name of their own are deleted, unless newest is 0.
func (a *App) Backup(ctx context.Context, o keep.Order, newest int) error {
	o.Name = cmp.Or(o.Name, time.Now().Format(backup.TimeFormat))
	if !backup.ValidName(o.Name) {
		const message = "%q cannot be the name of a backup: use a to z, digits, - _ and ., but not latest"
		return problem.New(problem.Usage, message, o.Name)
	}
	unlock, err := a.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	if err := a.snapshots().CheckSave(); err != nil {
		return err
	}
	if err := a.CheckRoom(ctx); err != nil {
		return err
	}
	if o.Expired, err = a.confirmBackup(o, newest); err != nil {
		return err
	}
	copier, err := a.snapshots().Copier(ctx)
	if err != nil {
		return err
	}
	var unlogged []string
	result, seconds, err := progress.During(a, func(p *progress.Progress) (BackupResult, error) {
		m, source, err := a.backups(p).Save(ctx, copier, o)
		if err != nil {
			return BackupResult{}, err
		}
		source.Name = o.Name
		if !o.Snapshot { // it is deleted already
			source.Bytes = m.Bytes()
		}
		unlogged = m.Unlogged()
		return BackupResult{
			Snapshot: source, Folder: a.backups(nil).Store().Path(o.Name), Files: m.Files, PostgresRows: m.Rows(),
			EtcdKeys: m.Etcd.Keys, RedisKeys: m.Redis.Keys, Verified: o.Verify, Deleted: backup.Names(o.Expired),
		}, nil
	})
	if err != nil {
		return err
	}
	if len(unlogged) > 0 {
		a.Notify("WARNING: the rows of unlogged tables are not in the backup: %s", strings.Join(unlogged, ", "))
	}
	result.Seconds = seconds
	return a.Show(result, func(out io.Writer) { a.printBackup(out, result) })
}

// confirmBackup asks before older backups are replaced or deleted, and returns those to delete. Without a terminal, it
// fails at the first time already, not only when there is something to delete.
func (a *App) confirmBackup(o keep.Order, newest int) ([]backup.Manifest, error) {
	store := a.backups(nil).Store()
	_, missing := os.Stat(store.Path(o.Name))
	if missing != nil && o.Snapshot {
		_, missing = os.Stat(a.snapshots().Store().Path(o.Name))
	}
	if missing == nil {
		if err := a.ConfirmLoss(fmt.Sprintf("%s exists and will be replaced. Continue?", o.Name)); err != nil {
			return nil, err
		}
	}
	if newest == 0 {
		return nil, nil
	}
	list, err := store.List()
	if err != nil {
		return nil, problem.New(problem.FileFailed, "cannot read the backups").Because(err)
	}
	expired := backup.Expired(append([]backup.Manifest{{Name: o.Name}}, list...), newest)
	switch {
	case !a.Asks:
		return expired, a.ConfirmLoss(fmt.Sprintf("All but the newest %d backups will be deleted. Continue?", newest))
	case len(expired) > 0:
		return expired, a.ConfirmLoss(fmt.Sprintf("Afterwards, these older backups will be deleted: %s. Continue?",
			strings.Join(backup.Names(expired), ", ")))
	}
	return nil, nil
}

// printBackup prints the result as the specification has it (NFR-MAINT-002).
func (ui *UI) printBackup(out io.Writer, r BackupResult) {
	say := func(format string, args ...any) { _, _ = fmt.Fprintf(out, format+"\n", args...) }
	say("Backup created: %s/", project.Relative(r.Folder))
	contents := map[string]string{
		backup.PostgresFile: fmt.Sprintf("PostgreSQL pg_dump): %d rows", r.PostgresRows),
		backup.EtcdFile:     fmt.Sprintf("etcdctl snapshot save): %d keys", r.EtcdKeys),
		backup.RedisFile:    fmt.Sprintf("Redis BGSAVE): %d keys", r.RedisKeys),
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
