package snapshot

import (
	"context"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/snapshotstore"
)

// Borrow saves the data for a command that changes it only for a while. If that command is killed, the snapshot stays.
// The caller holds the project's lock until PutBack.
func (k Keeper) Borrow(ctx context.Context, name string) error {
	if err := k.CheckSave(); err != nil {
		return err
	}
	if err := k.CheckDiskSpace(ctx); err != nil {
		return err
	}
	copier, err := k.Copier(ctx)
	if err != nil {
		return err
	}
	one, err := k.Save(ctx, copier, snapshotstore.Temporary) // it shares no files, so PutBack can move it
	if err == nil {
		_, err = k.Rename(ctx, one, name)
	}
	return err
}

// PutBack gives the running databases the borrowed data, and deletes their present data. The data can be back also if
// there is an error.
func (k Keeper) PutBack(ctx context.Context, name string, env *v1alpha1.PawsEnvironment) (back bool, err error) {
	c, _, err := k.OwnCluster(ctx)
	if err != nil {
		return false, err
	}
	if back, err = k.swapVolumes(ctx, c, env, name); err != nil {
		return back, err
	}
	defer k.Store().RemoveEmpty()
	return true, k.Remove(ctx, name)
}
