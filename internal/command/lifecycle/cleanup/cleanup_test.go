package cleanup

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
)

func TestSplit_KeepsTheUsedImagesAndThoseOfOtherCheckouts(t *testing.T) {
	kept, old := split([]string{
		"pawskind.invalid/etcd:7", "debian:trixie-slim", "pawskind.invalid/etcd:6", "pawskind.invalid/etcd:5",
		"pawskind.invalid/shop/api:7", "pawskind.invalid/etcd:<none>", "node:22", "pawskind.invalid/etcd:4",
		"pawskind.invalid/etcd:3", "pawskind.invalid/etcd:2", "pawskind.invalid/etcd:1",
	}, []string{"pawskind.invalid/etcd:2"})
	require.Equal(t, []string{
		"pawskind.invalid/etcd:7", "pawskind.invalid/etcd:6", "pawskind.invalid/etcd:5", "pawskind.invalid/shop/api:7",
		"pawskind.invalid/etcd:4", "pawskind.invalid/etcd:2",
	}, kept)
	require.Equal(t, []string{"pawskind.invalid/etcd:3", "pawskind.invalid/etcd:1"}, old)
}

func TestDumps_FindsWhatKilledCommandsLeave(t *testing.T) {
	local := t.TempDir()
	for _, folder := range []string{"restore-1234567", "restore-notes", "backups/.unfinished", "backups/saved", "data"} {
		require.NoError(t, os.MkdirAll(filepath.Join(local, folder), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(local, folder, "postgres.dump"), []byte("x"), 0o600))
	}
	items := dumps(local)
	require.Len(t, items, 2)
	require.NoError(t, Remove(t.Context(), items))
	require.NoDirExists(t, filepath.Join(local, "restore-1234567"))
	require.DirExists(t, filepath.Join(local, "restore-notes"))
	require.FileExists(t, filepath.Join(local, "backups/saved/postgres.dump"))
}

// The store of snapshots has a .gitignore, without which git would offer to add the databases.
func TestSizes_LeavesFilesOfTheStoreOut(t *testing.T) {
	folder := t.TempDir()
	for _, name := range []string{
		"shop/pawskind-logs", "shop/pawskind-metrics", ".snapshots/shop/saved", ".snapshots/shop/.saving",
	} {
		require.NoError(t, os.MkdirAll(filepath.Join(folder, name), 0o700))
	}
	require.NoError(t, os.WriteFile(filepath.Join(folder, ".snapshots/shop/.gitignore"), nil, 0o600))
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: the script runs in a container, with GNU tools")
	}
	t.Chdir(folder)
	out, err := exec.Command("bash", "-c", sizes).Output()
	require.NoError(t, err)
	require.NotContains(t, string(out), ".gitignore")
	require.Len(t, dataItems(string(out), "shop"), 5)
}

func TestDataItems_OnlyLeftoversAreRemovable(t *testing.T) {
	items := dataItems("2048\tshop/pawskind-logs\n1024\tshop/pawskind-metrics\n4096\tshop\n1\tother\n"+
		"5\t.snapshots/shop/before\n6\t.snapshots/other/x\n"+
		"7\t.snapshots/shop/.saving\n8\t.snapshots/other/.saving\n", "shop")
	require.Equal(t, []Item{
		{Owner: "logs", What: "logs of the cluster shop, kept for 7 days", Bytes: 2048},
		{Owner: "metrics", What: "metrics of the cluster shop, kept for 7 days", Bytes: 1024},
		{Owner: "data", What: "data of the cluster shop", Bytes: 4096, Command: "pawskind reset"},
		{Owner: "data", What: "data of the cluster other", Bytes: 1, Command: "pawskind reset --name other"},
		{Owner: "snapshots", What: "snapshot before", Bytes: 5, Command: "pawskind snapshot delete before"},
		{Owner: "snapshots", What: "snapshot x", Bytes: 6, Command: "pawskind snapshot delete x --name other"},
		{
			Owner: "snapshots", What: "copy that a killed command has left", Bytes: 7, Removable: true,
			path: ".snapshots/shop/.saving",
		},
	}, items)
}

func TestRemove_ContinuesAfterAnError(t *testing.T) {
	var removed []string
	item := func(name string, err error) Item {
		return Item{What: name, Bytes: 1, Removable: true, remove: func(context.Context) error {
			removed = append(removed, name)
			return err
		}}
	}
	items, size := Removable([]Item{item("a", errors.New("in use")), {What: "data", Bytes: 9}, item("b", nil)})
	require.Equal(t, int64(2), size)
	require.EqualError(t, Remove(t.Context(), items), "delete a: in use")
	require.Equal(t, []string{"a", "b"}, removed)

	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	require.ErrorIs(t, Remove(ctx, items), context.Canceled)
	require.Len(t, removed, 2)
}

func TestBuilds_LeavesImagesWithoutANameToTheUser(t *testing.T) {
	programs := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(programs, "docker"), []byte("#!/bin/sh\necho sha256:1 5\n"), 0o755))
	t.Setenv("PATH", programs)
	items, err := Finder{engine: &engine.Engine{Kind: "docker"}}.builds(t.Context())
	require.NoError(t, err)
	require.Len(t, items, 1)
	require.False(t, items[0].Removable, "one can be the result of docker commit")
}
