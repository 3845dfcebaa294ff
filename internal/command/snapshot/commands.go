package snapshot

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/command/up"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/host/snapshotstore"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/problem"
)

// Save copies the data of all databases as they are at one instant, and returns the seconds that the copy took. Without
// a name, the time is the name.
func Save(ctx context.Context, w *workspace.Workspace, user workspace.User, name string) (
	one snapshotstore.Snapshot, seconds float64, err error,
) {
	if name == "" {
		name = time.Now().Format("2006-01-02-150405")
	}
	if !snapshotstore.ValidName(name) {
		return one, 0, problem.New(problem.Usage, "%q cannot be the name of a snapshot: use a to z, digits, - and .", name)
	}
	unlock, err := w.Config.Lock()
	if err != nil {
		return one, 0, err
	}
	defer unlock()
	k := Keeper{w}
	if err := k.CheckSave(); err != nil {
		return one, 0, err
	}
	if err := k.CheckDiskSpace(ctx); err != nil {
		return one, 0, err
	}
	copier, err := k.Copier(ctx)
	if err != nil {
		return one, 0, err
	}
	if _, err := os.Stat(k.Store().Path(name)); err == nil {
		if err := user.ConfirmLoss(fmt.Sprintf("The snapshot %s exists and will be replaced. Continue?", name)); err != nil {
			return one, 0, err
		}
	}
	one, seconds, err = progress.During(user, func(p *progress.Progress) (snapshotstore.Snapshot, error) {
		p.Show(10, "Copying the databases")
		return k.Save(ctx, copier, name)
	})
	if err != nil {
		return one, 0, problem.OrInterrupted(ctx, problem.New(problem.SnapshotFailed, "the data was not saved").Because(err))
	}
	return one, seconds, nil
}

// Restore puts the data of a snapshot in the place of the present data, which it keeps as another snapshot, and starts
// the stack. Without a name, it takes the newest snapshot that was saved.
func Restore(ctx context.Context, w *workspace.Workspace, user up.User, name string) error {
	if err := datadir.Claim(w.Config, user.ConfirmLoss); err != nil {
		return err
	}
	k := Keeper{w}
	one, err := k.Find(name)
	if err != nil {
		return err
	}
	return k.restoreAndStart(ctx, user, one, false)
}

// Undo puts back the data that the last restore or drill has replaced, and starts the stack.
func Undo(ctx context.Context, w *workspace.Workspace, user up.User) error {
	if err := datadir.Claim(w.Config, user.ConfirmLoss); err != nil {
		return err
	}
	k := Keeper{w}
	list, err := k.List()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(list, snapshotstore.Snapshot.Undoes)
	if i < 0 {
		return problem.New(problem.SnapshotMissing, "no restore has replaced data")
	}
	return k.restoreAndStart(ctx, user, list[i], true)
}

// restoreAndStart puts the data of a snapshot, or with move the snapshot itself, in the place of the present data.
func (k Keeper) restoreAndStart(ctx context.Context, user up.User, one snapshotstore.Snapshot, move bool) error {
	data := k.Store().Data(one.Name) // the present data can be of another version
	config := workspace.Read(ctx, k.Config, data)
	if config.Unread != nil {
		return config.Unread
	}
	env, err := render.Environment(config, data)
	if err != nil {
		return err
	}
	if err := k.CheckRestore(one, env); err != nil {
		return err
	}
	if err := k.confirmSecrets(filepath.Join(data, snapshotstore.SecretsFile), user.ConfirmLoss); err != nil {
		return err
	}
	question := "All databases go back to %s, %s. Their present data is kept as another snapshot. Continue?"
	if err := user.ConfirmLoss(fmt.Sprintf(question, one.Name, one.Time.Local().Format(time.DateTime))); err != nil {
		return err
	}
	// Before the cluster can be deleted: one of an earlier release shows what needs no question.
	if _, err := k.AskFor(ctx, user.ConfirmLoss, consent.Of(config, env)); err != nil {
		return err
	}
	options := up.Again(ctx, k.Workspace)
	kept, _, err := progress.During(user, func(p *progress.Progress) (string, error) {
		return k.Restore(ctx, one, env, move, p)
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
		user.Done("The data is that of %s. To go back: pawskind snapshot undo", one.Name)
	}
	k.Load(ctx, k.Config) // for the data that is there now
	return up.Up(ctx, k.Workspace, user, options)
}

// Delete deletes snapshots. It deletes none if one of the names is unknown.
func Delete(ctx context.Context, w *workspace.Workspace, user workspace.User, names []string) error {
	k := Keeper{w}
	for _, name := range names {
		if _, err := k.Find(name); err != nil {
			return err
		}
	}
	defer k.Config.ForgetDataOwner()
	defer k.Store().RemoveEmpty()
	for _, name := range names {
		data, err := k.Data(ctx)
		if err == nil {
			err = data.Discard(ctx, k.Store().Path(name))
		}
		if err != nil {
			return err
		}
		user.Done("Deleted %s", name)
	}
	return nil
}
