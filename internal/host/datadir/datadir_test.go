package datadir

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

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
	folder := t.TempDir()
	p, err := Open(t.Context(), &engine.Engine{}, folder+"/")
	require.NoError(t, err)
	require.NoError(t, p.Mkdir(t.Context(), folder+"/old"))
	require.NoError(t, p.Rename(t.Context(), folder+"/old", folder+"/new"))
	require.DirExists(t, folder+"/new")
}
