package snapshot

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/host/secrets"
	"github.com/paws360/pawskind/internal/host/snapshotstore"
	"github.com/paws360/pawskind/internal/problem"
)

// CheckRestore returns an error if the environment could not use the data of a snapshot.
func (k Keeper) CheckRestore(one snapshotstore.Snapshot, env *v1alpha1.PawsEnvironment) error {
	data := k.Store().Data(one.Name)
	if err := render.CheckShape(data, env); err != nil {
		return err
	}
	saved := filepath.Join(data, snapshotstore.SecretsFile)
	if !secrets.Equal(k.Config.SecretsFile(), saved) && datadir.AnyOther(k.Config.DataDir, k.Config.Name) {
		return problem.New(problem.SnapshotFailed, "another cluster of the project uses the present secrets").
			Do("Restore this snapshot, which has other secrets, in another checkout")
	}
	return nil
}

// Replace exchanges the present data and a copy of a snapshot: while the apps run on, if the cluster fits, or else
// without a cluster. With move, it takes the snapshot itself, which is faster, unless the user has saved it: that one
// stays, and others can share its files. It returns the name of the snapshot that has the present data now, if there
// was any.
func (k Keeper) Replace(
	ctx context.Context, one snapshotstore.Snapshot, env *v1alpha1.PawsEnvironment, move bool, p *progress.Progress,
) (kept string, err error) {
	unlock, err := k.Config.Lock()
	if err != nil {
		return "", err
	}
	defer unlock()
	name := snapshotstore.BeforeRestore(time.Now())
	c, nodes, err := k.OwnCluster(ctx)
	if err != nil {
		return "", err
	}
	discard := func() error { return k.Remove(ctx, name) }
	if move && !one.Saved() && datadir.HasData(k.Config.ClusterData()) {
		// The present data takes its place, so nothing has to be copied.
		name, discard = one.Name, func() error { return nil }
	} else {
		p.Show(5, "Copying the snapshot")
		if err := k.copySnapshot(ctx, one.Name, name); err != nil {
			return "", errors.Join(err, discard())
		}
	}
	if k.fits(ctx, nodes, env, k.Store().Data(name)) {
		p.Show(50, "Exchanging the data")
		k.checkpoint(ctx) // for the way back
		exchanged, err := k.exchangeRunning(ctx, c, env, name)
		if !exchanged {
			return "", errors.Join(err, discard())
		}
		kept, renaming := k.keepReplaced(ctx, name)
		return kept, errors.Join(err, renaming)
	}
	// The cluster can know more than the older data: that a migration has run, for example.
	p.Show(50, "Deleting the cluster")
	if err := c.Delete(ctx); err != nil {
		return "", errors.Join(err, discard())
	}
	place, err := k.Data(context.WithoutCancel(ctx))
	if err != nil {
		return "", errors.Join(err, discard())
	}
	if kept, err = k.exchange(ctx, place, name); err != nil || kept == "" {
		return kept, err
	}
	return k.keepReplaced(ctx, kept)
}

// keepReplaced gives the snapshot with the replaced data a name that says so. It can still have that of the data which
// took its place.
func (k Keeper) keepReplaced(ctx context.Context, name string) (string, error) {
	if (snapshotstore.Snapshot{Name: name}).Undoes() {
		return name, nil
	}
	kept := snapshotstore.BeforeRestore(time.Now())
	return kept, k.rename(ctx, name, kept)
}

func (k Keeper) copySnapshot(ctx context.Context, from, to string) error {
	copier, err := k.Copier(ctx)
	if err != nil {
		return err
	}
	copier.Freeze = func() error { return nil } // nothing writes to a snapshot
	copier.Thaw = copier.Freeze
	store := k.Store()
	_, err = copier.Copy(ctx, store.Data(from), store.Data(to))
	return err
}

// exchange exchanges the present data and that in a snapshot's folder in one step. An interruption loses neither.
func (k Keeper) exchange(ctx context.Context, place datadir.Place, name string) (kept string, err error) {
	store, present := k.Store(), k.Config.ClusterData()
	if _, err := os.Stat(present); errors.Is(err, fs.ErrNotExist) { // after a reset
		if err := place.Rename(ctx, store.Data(name), present); err != nil {
			return "", err
		}
		return "", place.Delete(ctx, store.Path(name))
	}
	if err := errors.Join(secrets.Adopt(filepath.Join(present, snapshotstore.SecretsFile), k.Config.SecretsFile()),
		k.describe(name)); err != nil {
		return "", err
	}
	if err := place.Swap(ctx, present, store.Data(name)); err != nil {
		return "", err
	}
	for _, folder := range lasting {
		_ = place.Rename(ctx, filepath.Join(store.Data(name), folder), filepath.Join(present, folder))
	}
	return name, nil
}

// lasting are folders of data that stay with the cluster: log messages and metrics.
var lasting = []string{"pawskind-logs", "pawskind-metrics"}

// describe makes the folder that gets the present data a snapshot.
func (k Keeper) describe(name string) error {
	return k.Store().Complete(snapshotstore.Snapshot{Name: name, Time: time.Now().UTC()}, name)
}
