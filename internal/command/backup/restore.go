package backup

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/command/backup/backupformat"
	"github.com/paws360/pawskind/internal/command/backup/pgtools"
	"github.com/paws360/pawskind/internal/command/backup/scratch"
	"github.com/paws360/pawskind/internal/command/snapshot"
	"github.com/paws360/pawskind/internal/host/snapshotstore"
	"github.com/paws360/pawskind/internal/problem"
)

// Restore replaces the data of the running environment by that of a backup. It returns the snapshot with the data from
// before. An error or an interruption leaves everything as it was: what takes long changes nothing, and the rest is
// completed or undone.
func (k Keeper) Restore(ctx context.Context, b backupformat.Draft) (kept string, err error) {
	failed := func(err error) error {
		return problem.OrInterrupted(ctx, problem.New(problem.RestoreFailed, "%s was not restored", b.Name).Because(err))
	}
	t, err := k.connect(ctx)
	if err != nil {
		return "", failed(err)
	}
	defer func() { _ = t.redis.Close() }()
	k.Progress.Show(20, "Saving the present data")
	store := snapshot.Keeper{Workspace: k.Workspace}
	defer store.Store().RemoveEmpty()
	present, err := k.savePresent(ctx, store)
	if err != nil {
		return "", failed(err)
	}
	changes, err := k.prepare(ctx, t, b)
	if err == nil {
		err = ctx.Err()
	}
	if err == nil { // a killed command must not leave it as a temporary one
		present.Bytes = 0 // so that it is not the one to restore if the user names none
		present, err = store.Rename(ctx, present, snapshotstore.BeforeRestore(time.Now()))
	}
	intact := true
	if err == nil {
		k.Progress.Show(85, "Replacing the data")
		intact, err = applyAll(ctx, changes)
	}
	if !intact { // the databases can have the last copy of some data
		return "", problem.New(problem.RestoreIncomplete, "%s was restored in part", b.Name).Because(err).
			Do("Go back to the data from before: pawskind restore %s", present.Name)
	}
	if err != nil {
		return "", failed(errors.Join(err, t.postgres.discard(ctx), store.Remove(ctx, present.Name),
			store.Remove(ctx, snapshotstore.Temporary)))
	}
	if err := t.postgres.clean(ctx); err != nil {
		k.Progress.Note("WARNING: the replaced data still takes disk space in PostgreSQL, until the next restore: %s", err)
	}
	return present.Name, nil
}

func (k Keeper) savePresent(ctx context.Context, store snapshot.Keeper) (snapshotstore.Snapshot, error) {
	copier, err := store.Copier(ctx)
	if err != nil {
		return snapshotstore.Snapshot{}, err
	}
	return store.Save(ctx, copier, snapshotstore.Temporary)
}

// checkRoom returns an error if the members of PostgreSQL have no room for the databases of a backup beside their own.
func (k Keeper) checkRoom(ctx context.Context, m backupformat.Manifest) error {
	env, err := k.Desired()
	if err != nil {
		return err
	}
	needed := int64(0)
	for _, d := range m.Postgres {
		needed += d.Bytes * int64(env.Spec.Postgres.Replicas)
	}
	return k.CheckDiskSpaceFor(ctx, needed)
}

// prepare returns the changes that replace the data.
func (k Keeper) prepare(ctx context.Context, t target, b backupformat.Draft) (changes []change, err error) {
	if err := errors.Join(k.checkRoom(ctx, b.Manifest), t.postgres.clean(ctx)); err != nil {
		return nil, err
	}
	var last []change
	if b.Postgres != nil {
		var roles change
		changes, roles, err = t.postgres.prepare(ctx, b, func(share float64, file string) {
			k.Progress.Show(35+int(30*share), "Reading %s", file)
		})
		if last = append(last, roles); err != nil {
			return nil, err
		}
	}
	if b.Etcd != nil {
		k.Progress.Show(65, "Reading %s", backupformat.EtcdFile)
		keys, err := backupformat.EtcdKeys(filepath.Join(b.Folder, backupformat.EtcdFile))
		if err != nil {
			return changes, err
		}
		changes = append(changes, k.changeEtcd(keys))
	}
	if b.Redis != nil {
		k.Progress.Show(75, "Reading %s", backupformat.RedisFile)
		err = k.withRedis(ctx, b.Folder, func(server *scratch.Redis) error {
			client := server.Client()
			defer func() { _ = client.Close() }()
			data, err := backupformat.ReadRedis(ctx, client)
			changes = append(changes, changeRedis(t.redis, data))
			return err
		})
	}
	return append(changes, last...), err
}

// Parts names the databases that a backup replaces.
func (k Keeper) Parts(m backupformat.Manifest) []string {
	var parts, names []string
	p := k.restorer(pgtools.Server{})
	for _, d := range p.databasesOf(m) {
		names = append(names, p.nameOf(d))
	}
	if len(names) > 0 {
		parts = append(parts, "PostgreSQL ("+strings.Join(names, ", ")+")")
	}
	if m.Etcd != nil {
		parts = append(parts, "etcd")
	}
	if m.Redis != nil {
		parts = append(parts, "Redis")
	}
	return parts
}
