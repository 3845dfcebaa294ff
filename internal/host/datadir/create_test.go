package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/project"
)

// newProject returns a project on a machine of its own.
func newProject(t *testing.T) *project.Config {
	t.Helper()
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	return load(t, project.Resolve(t.TempDir()))
}

func load(t *testing.T, root string) *project.Config {
	t.Helper()
	c, err := project.Load(root, nil, map[string]string{"name": "shop"})
	require.NoError(t, err)
	return c
}

func requireMode(t *testing.T, mode os.FileMode, folder string) {
	t.Helper()
	info, err := os.Stat(folder)
	require.NoError(t, err)
	require.Equal(t, mode, info.Mode().Perm(), folder)
}

func TestCreate_ClosesTheDataAndOpensItsVolumes(t *testing.T) {
	c := newProject(t)
	for range 2 {
		require.NoError(t, Create(c, consent.Given(c), []string{"paws/data-etcd-1"}))
		requireMode(t, 0o700, c.ClusterData())
		requireMode(t, 0o777, c.ClusterData()+"/paws/data-etcd-1")
		require.NoError(t, os.WriteFile(c.ClusterData()+"/of a claim of the user", nil, 0o600))
	}
}

func TestCreate_AcceptsOnlyOwnFolders(t *testing.T) {
	for file, isOwn := range map[string]bool{"paws/shape.json": true, "thesis/chapter-1.txt": false} {
		c := newProject(t)
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(c.ClusterData(), file)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(c.ClusterData(), file), nil, 0o600))
		err := Create(c, consent.Given(c), nil)
		if isOwn {
			require.NoError(t, err, "the data of an older version")
			continue
		}
		require.ErrorContains(t, err, "was not created by pawskind")
		requireMode(t, 0o755, c.ClusterData())
	}
}

func TestCreate_StaysInTheDataFolder(t *testing.T) {
	c, outside := newProject(t), project.Resolve(t.TempDir())
	require.NoError(t, os.Mkdir(outside+"/bin", 0o755))
	require.NoError(t, Create(c, consent.Given(c), []string{"paws/volume"}))
	require.NoError(t, os.Symlink(outside, c.ClusterData()+"/paws/volume/link"))
	require.NoError(t, Check(c), "it would refuse a link above the volumes first")
	up, err := filepath.Rel(c.ClusterData(), outside)
	require.NoError(t, err)
	for _, volume := range []string{up + "/bin", up + "/new", "paws/volume/link/bin", "paws/volume/link/new"} {
		require.Error(t, Create(c, consent.Given(c), []string{volume}), volume)
	}
	c.DataDir = outside + "/new"
	require.ErrorContains(t, Create(c, consent.Grant{}, nil), "you have not agreed")
	requireMode(t, 0o755, outside+"/bin")
	require.NoDirExists(t, outside+"/new")
}

func TestClaim_AsksForDataWhoseCheckoutIsGone(t *testing.T) {
	c := newProject(t)
	c.DataDir = t.TempDir()
	require.NoError(t, Create(c, consent.Typed(c.DataDir), nil))
	require.NoError(t, os.RemoveAll(c.Local())) // as git clean does
	require.ErrorContains(t, Claim(c, errors.New), "which was moved or deleted. This checkout will take it over")
	require.Error(t, Check(c))
	require.NoError(t, Claim(c, func(string) error { return nil }))
	require.NoError(t, Claim(c, errors.New))

	other := load(t, t.TempDir())
	other.DataDir = c.DataDir
	require.ErrorContains(t, Claim(other, func(string) error { return nil }), "belongs to another project")
}
