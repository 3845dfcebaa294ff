package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/backup"
	"github.com/paws360/pawskind/internal/backup/keep"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/snapshot"
)

// RestoreResult is the output of restore for a backup or a file.
type RestoreResult struct {
	// From is the name of the backup or the file.
	From string    `json:"from"`
	Time time.Time `json:"time"`
	// PostgresRows, EtcdKeys and RedisKeys count what was restored. They are missing if the backup has no such part.
	PostgresRows *int64 `json:"postgresRows,omitempty"`
	EtcdKeys     *int   `json:"etcdKeys,omitempty"`
	RedisKeys    *int64 `json:"redisKeys,omitempty"`
	// Kept is the snapshot with the data from before.
	Kept    string  `json:"kept"`
	Seconds float64 `json:"totalSeconds"`
}

// RestoreData puts back a backup, a snapshot or a dump of somebody else's database. Without a name, it takes the newest
// backup or snapshot.
func (a *App) RestoreData(ctx context.Context, from string) error {
	snapshots, err := a.snapshots().Store().List()
	if err != nil {
		return problem.New(problem.FileFailed, "cannot read the snapshots").Because(err)
	}
	store := a.backups(nil).Store()
	backups, err := store.List()
	if err != nil {
		return problem.New(problem.FileFailed, "cannot read the backups").Because(err)
	}
	switch s, b := findSource(from, snapshots, backups); {
	case s != "":
		return a.SnapshotRestore(ctx, s)
	case b != "":
		from = store.Path(b)
	case from == "":
		return problem.New(problem.BackupMissing, "there is no backup").Do("Run pawskind backup")
	}
	return a.restoreBackup(ctx, from)
}

// findSource returns the snapshot or the backup with a name, or else the newest one. Both are empty if there is none.
func findSource(name string, snapshots []snapshot.Snapshot, backups []backup.Manifest) (saved, dumped string) {
	s := slices.IndexFunc(snapshots, func(s snapshot.Snapshot) bool { return s.Name == name || name == "" && s.Saved() })
	b := slices.IndexFunc(backups, func(m backup.Manifest) bool { return m.Name == name || name == "" })
	if s >= 0 && (b < 0 || name != "" || !backups[b].Time.After(snapshots[s].Time)) {
		return snapshots[s].Name, ""
	}
	if b >= 0 {
		return "", backups[b].Name
	}
	return "", ""
}

// restoreBackup replaces the data of the running databases by that of a backup's folder, or of another file.
func (a *App) restoreBackup(ctx context.Context, path string) error {
	if !a.Asks { // to read a dump can take minutes
		if err := a.ConfirmLoss("The present data will be replaced by that of " + path + ". Continue?"); err != nil {
			return err
		}
	}
	if _, _, err := a.OwnEnvironment(ctx); err != nil {
		return err
	}
	unlock, err := a.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	if err := a.CheckRoom(ctx); err != nil {
		return err
	}
	b, _, err := progress.During(a, func(p *progress.Progress) (*keep.Opened, error) { return a.backups(p).Open(ctx, path) })
	if err != nil {
		return problem.OrInterrupted(ctx, err)
	}
	defer b.Close()
	question := "The data of %s will be replaced by that of %s. The present data is kept as a snapshot. Continue?"
	parts := strings.Join(a.backups(nil).Parts(b.Manifest), ", ")
	if err := a.ConfirmLoss(fmt.Sprintf(question, parts, b.Name)); err != nil {
		return err
	}
	kept, seconds, err := progress.During(a, func(p *progress.Progress) (string, error) {
		return a.backups(p).Restore(ctx, b.Draft)
	})
	if err != nil {
		return err
	}
	result := restoreResult(b.Manifest)
	result.Kept, result.Seconds = kept, seconds
	return a.Show(result, func(out io.Writer) { a.printRestore(out, result) })
}

func restoreResult(m backup.Manifest) RestoreResult {
	r := RestoreResult{From: m.Name, Time: m.Time}
	if m.Postgres != nil {
		rows := m.Rows()
		r.PostgresRows = &rows
	}
	if m.Etcd != nil {
		r.EtcdKeys = &m.Etcd.Keys
	}
	if m.Redis != nil {
		r.RedisKeys = &m.Redis.Keys
	}
	return r
}

// printRestore prints the result as the specification has it (NFR-MAINT-002).
func (ui *UI) printRestore(out io.Writer, r RestoreResult) {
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
