package snapshot

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/workspace"
)

func TestRemove_RefusesTheWholeStore(t *testing.T) {
	k := Keeper{Workspace: &workspace.Workspace{Config: &project.Config{Name: "pawskind", DataDir: t.TempDir()}}}
	other := k.Store().Path("kept")
	require.NoError(t, os.MkdirAll(other, 0o755))
	for _, name := range []string{"", ".", "..", "a/b"} {
		require.Error(t, k.Remove(t.Context(), name), "%q", name)
	}
	require.DirExists(t, other)
}

func TestExchange_KeepsWhatWasThere(t *testing.T) {
	k := Keeper{Workspace: &workspace.Workspace{Config: &project.Config{
		Name: "pawskind", DataDir: t.TempDir(), Root: t.TempDir(),
	}}}
	store, present := k.Store(), k.Config.ClusterData()
	restore := func(name string) string {
		require.NoError(t, os.MkdirAll(filepath.Join(store.Data(name), "of-"+name), 0o755))
		kept, err := k.exchange(t.Context(), datadir.Place{Engine: &engine.Engine{}, Folder: k.Config.DataDir}, name)
		require.NoError(t, err)
		require.DirExists(t, filepath.Join(present, "of-"+name))
		return kept
	}
	require.Empty(t, restore("first"), "after a reset, there is nothing to keep")
	require.NoDirExists(t, store.Path("first"))
	require.Equal(t, "second", restore("second"))
	require.DirExists(t, filepath.Join(store.Data("second"), "of-first"))
	list, err := store.List()
	require.NoError(t, err)
	require.Len(t, list, 1)
}
