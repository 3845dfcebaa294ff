package remove

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestNeedsSecrets_LooksBeyondTheCurrentDataDir(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	root := t.TempDir()
	load := func(flags map[string]string) *project.Config {
		c, err := project.Load(root, nil, flags)
		require.NoError(t, err)
		require.NoError(t, c.Prepare())
		return c
	}
	scratch := load(map[string]string{"name": "scratch", "dataDir": t.TempDir()})
	require.False(t, NeedsSecrets(scratch))

	elsewhere := load(map[string]string{"dataDir": t.TempDir()}).Known()
	require.NoError(t, elsewhere.Remember())
	require.True(t, NeedsSecrets(scratch), "another environment of the checkout")
	elsewhere.Forget()

	require.NoError(t, os.MkdirAll(filepath.Join(load(nil).ClusterData(), "paws360/data-postgres-0/pgdata"), 0o755))
	require.True(t, NeedsSecrets(scratch), "data in the default folder")
}

func TestNeedsSecrets_RemembersAnEarlierDataDir(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	root, first := t.TempDir(), t.TempDir()
	var c *project.Config
	for _, dataDir := range []string{first, t.TempDir(), t.TempDir()} {
		var err error
		c, err = project.Load(root, nil, map[string]string{"dataDir": dataDir})
		require.NoError(t, err)
		require.NoError(t, os.MkdirAll(c.ClusterData(), 0o755))
		require.NoError(t, c.Prepare())
	}
	require.False(t, NeedsSecrets(c))
	require.NoError(t, os.MkdirAll(filepath.Join(first, c.Name, "paws360/data-postgres-0/pgdata"), 0o755))
	require.True(t, NeedsSecrets(c))
}

func TestNeedsSecrets_RemembersADataDirInAProjectThatMoves(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	top := t.TempDir()
	start := func(root, dataDir string) *project.Config {
		require.NoError(t, os.MkdirAll(root, 0o755))
		c, err := project.Load(root, nil, map[string]string{"name": "shop", "dataDir": filepath.Join(root, dataDir)})
		require.NoError(t, err)
		require.NoError(t, c.Prepare())
		require.NoError(t, c.Known().Remember())
		return c
	}
	first := start(top+"/old", "first")
	require.NoError(t, os.MkdirAll(filepath.Join(first.ClusterData(), "paws360/data-postgres-0/pgdata"), 0o755))
	start(top+"/old", "second")
	require.NoError(t, os.Rename(top+"/old", top+"/new"))
	c := start(top+"/new", "second")
	c.Known().Forget()
	require.True(t, NeedsSecrets(c))
	require.NoError(t, os.RemoveAll(top+"/new/first"))
	require.False(t, NeedsSecrets(c))
}
