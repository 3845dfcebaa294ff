package datadir

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
)

func TestDelete(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "data", "pawskind")
	require.NoError(t, os.MkdirAll(filepath.Join(folder, "ns", "data-etcd-1", "member"), 0o755))
	require.True(t, AnyOther(filepath.Dir(folder), ""))
	require.NoError(t, Delete(context.Background(), nil, folder))
	require.False(t, AnyOther(filepath.Dir(folder), ""))
}

func TestSwap(t *testing.T) {
	for name, swap := range map[string]func(a, b string) error{"in one step": Swap, "by renaming": swapByRename} {
		t.Run(name, func(t *testing.T) {
			a, b := filepath.Join(t.TempDir(), "a"), filepath.Join(t.TempDir(), "b")
			require.NoError(t, os.MkdirAll(filepath.Join(a, "of-a"), 0o755))
			require.NoError(t, os.MkdirAll(filepath.Join(b, "of-b"), 0o755))
			require.NoError(t, swap(a, b))
			require.DirExists(t, filepath.Join(a, "of-b"))
			require.DirExists(t, filepath.Join(b, "of-a"))
		})
	}
}

func TestRename_InAFolderThatIsNamedWithASlash(t *testing.T) {
	c := newProject(t)
	c.DataDir += "/"
	p, err := Open(t.Context(), &engine.Engine{}, c)
	require.NoError(t, err)
	require.NoError(t, p.Mkdir(t.Context(), c.ClusterData()+"/old"))
	require.NoError(t, p.Rename(t.Context(), c.ClusterData()+"/old", c.ClusterData()+"/new"))
	require.DirExists(t, c.ClusterData()+"/new")
}

func TestDelete_NeedsTheCheckOfTheOwner(t *testing.T) {
	c := newProject(t)
	p, err := Open(t.Context(), &engine.Engine{}, c)
	require.NoError(t, err)
	for _, folder := range []string{c.DataDir + "/other", c.Snapshots() + "/other/morning"} {
		require.NoError(t, os.MkdirAll(folder, 0o755))
		require.ErrorContains(t, p.Delete(t.Context(), folder), "is not of the data of shop")
		require.Error(t, p.Swap(t.Context(), c.ClusterData(), folder))
		require.ErrorContains(t, Place{Folder: c.DataDir}.Delete(t.Context(), folder), "was not checked")
		require.DirExists(t, folder)
	}
}

// Without the last steps, the next start would find no data, and create new databases.
func TestOpen_CompletesASwapThatWasKilled(t *testing.T) {
	for steps := range 3 {
		c := newProject(t)
		saved := c.Snapshots() + "/shop/morning"
		require.NoError(t, Create(c, consent.Given(c), []string{"of-shop"}))
		require.NoError(t, os.MkdirAll(saved+"/of-morning", 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(saved, Mark), nil, 0o600))
		require.NoError(t, writeJSON(filepath.Join(c.DataDir, journalFile),
			change{Verb: verbSwap, From: "shop", To: ".snapshots/shop/morning", Checkout: c.ID()}))
		aside := saved + asideSuffix
		renames := [][2]string{{c.ClusterData(), aside}, {saved, c.ClusterData()}, {aside, saved}}
		for _, rename := range renames[:steps+1] {
			require.NoError(t, os.Rename(rename[0], rename[1]))
		}
		_, err := Open(t.Context(), &engine.Engine{}, c)
		require.NoError(t, err)
		requireSwapped(t, c.DataDir)
	}
}
