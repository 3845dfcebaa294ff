package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/local/start"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/snapshot"
	"github.com/paws360/pawskind/internal/snapshot/keep"
	"github.com/paws360/pawskind/internal/usage"
)

// SnapshotsResult lists the snapshots of the project's cluster, the newest first.
type SnapshotsResult struct {
	Snapshots []snapshot.Snapshot `json:"snapshots"`
}

func (a *App) snapshots() keep.Keeper { return keep.Keeper{Workspace: a.Workspace} }

// SnapshotSave copies the data of all databases as they are at one instant. Without a name, the time is the name.
func (a *App) SnapshotSave(ctx context.Context, name string) error {
	if name == "" {
		name = time.Now().Format("2006-01-02-150405")
	}
	if !snapshot.ValidName(name) {
		return problem.New(problem.Usage, "%q cannot be the name of a snapshot: use a to z, digits, - and .", name)
	}
	unlock, err := a.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	keeper := a.snapshots()
	if err := keeper.CheckSave(); err != nil {
		return err
	}
	if err := a.CheckRoom(ctx); err != nil {
		return err
	}
	copier, err := keeper.Copier(ctx)
	if err != nil {
		return err
	}
	if _, err := os.Stat(keeper.Store().Path(name)); err == nil {
		if err := a.ConfirmLoss(fmt.Sprintf("The snapshot %s exists and will be replaced. Continue?", name)); err != nil {
			return err
		}
	}
	one, seconds, err := progress.During(a, func(p *progress.Progress) (snapshot.Snapshot, error) {
		p.Show(10, "Copying the databases")
		return keeper.Save(ctx, copier, name)
	})
	if err != nil {
		return problem.OrInterrupted(ctx, problem.New(problem.SnapshotFailed, "the data was not saved").Because(err))
	}
	return a.Show(one, func(out io.Writer) {
		_, _ = fmt.Fprintf(out, "%s Saved %s: %s in %.1f s. The databases were frozen for %.1f s.\n",
			a.Symbol("✓", "OK"), name, usage.Bytes(one.Bytes), seconds, one.Frozen)
	})
}

// SnapshotRestore puts the data of a snapshot in the place of the present data, which it keeps as another snapshot, and
// starts the stack. Without a name, it takes the newest snapshot that was saved.
func (a *App) SnapshotRestore(ctx context.Context, name string) error {
	one, err := a.snapshots().Find(name)
	if err != nil {
		return err
	}
	return a.restoreSnapshot(ctx, one, false)
}

// restoreSnapshot puts the data of a snapshot, or with move the snapshot itself, in the place of the present data.
func (a *App) restoreSnapshot(ctx context.Context, one snapshot.Snapshot, move bool) error {
	keeper := a.snapshots()
	a.Config.ShapeOf = keeper.Store().Data(one.Name) // the present data can be of another version
	env, err := a.Desired(ctx)
	a.Config.ShapeOf = ""
	if err != nil {
		return err
	}
	if err := keeper.CheckRestore(one, env); err != nil {
		return err
	}
	question := "All databases go back to %s, %s. Their present data is kept as another snapshot. Continue?"
	if err := a.ConfirmLoss(fmt.Sprintf(question, one.Name, one.Time.Local().Format(time.DateTime))); err != nil {
		return err
	}
	options := UpOptions{Options: start.Again(ctx, a.Workspace)}
	kept, _, err := progress.During(a, func(p *progress.Progress) (string, error) {
		return keeper.Restore(ctx, one, env, move, p)
	})
	if err != nil && kept != "" {
		return problem.New(problem.SnapshotFailed, "the data of %s was not started", one.Name).Because(err).
			Do("Run pawskind up. To go back: pawskind snapshot undo")
	}
	if err != nil {
		return problem.OrInterrupted(ctx, problem.New(problem.SnapshotFailed, "the data was not replaced").Because(err).
			Do("Run pawskind up to continue with the present data"))
	}
	if kept != "" {
		a.Done("The data is that of %s. To go back: pawskind snapshot undo", one.Name)
	}
	return a.Up(ctx, options)
}

// SnapshotUndo puts back the data that the last restore has replaced.
func (a *App) SnapshotUndo(ctx context.Context) error {
	list, err := a.snapshots().Store().List()
	if err != nil {
		return problem.New(problem.FileFailed, "cannot read the snapshots").Because(err)
	}
	i := slices.IndexFunc(list, snapshot.Snapshot.Undoes)
	if i < 0 {
		return problem.New(problem.SnapshotMissing, "no restore has replaced data")
	}
	return a.restoreSnapshot(ctx, list[i], true)
}

// SnapshotList lists the snapshots.
func (a *App) SnapshotList() error {
	list, err := a.snapshots().Store().List()
	if err != nil {
		return problem.New(problem.FileFailed, "cannot read the snapshots").Because(err)
	}
	return a.Show(SnapshotsResult{list}, func(out io.Writer) {
		if len(list) == 0 {
			_, _ = fmt.Fprintln(out, "There are no snapshots. Run pawskind snapshot save")
			return
		}
		table := [][]string{{"Snapshot", "Saved", "Size"}}
		for _, one := range list {
			size := ""
			if one.Bytes > 0 {
				size = usage.Bytes(one.Bytes)
			}
			table = append(table, []string{one.Name, one.Time.Local().Format(time.DateTime), size})
		}
		rows(out, "", table)
	})
}

// SnapshotNames returns the names of the snapshots.
func (a *App) SnapshotNames() []string {
	list, _ := a.snapshots().Store().List()
	names := make([]string, len(list))
	for i, one := range list {
		names[i] = one.Name
	}
	return names
}

// SnapshotDelete deletes snapshots.
func (a *App) SnapshotDelete(ctx context.Context, names []string) error {
	keeper := a.snapshots()
	for _, name := range names {
		if _, err := keeper.Find(name); err != nil {
			return err
		}
	}
	defer keeper.Store().RemoveEmpty()
	for _, name := range names {
		if err := keeper.Remove(ctx, name); err != nil {
			return err
		}
		a.Done("Deleted %s", name)
	}
	return nil
}
