package rotate

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/project"
)

func TestCheckOtherData_AsksIfAnotherNameHasData(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	root := t.TempDir()
	load := func(name string) *project.Config {
		c, err := project.Load(root, nil, map[string]string{"name": name})
		require.NoError(t, err)
		return c
	}
	shop := load("shop")
	require.NoError(t, datadir.Create(shop, consent.Given(shop), nil))
	require.NoError(t, os.MkdirAll(filepath.Join(shop.ClusterData(), "paws360/data-etcd-1/member"), 0o755))
	require.NoError(t, checkOtherData(shop, errors.New))
	require.ErrorContains(t, checkOtherData(load("other"), errors.New), shop.ClusterData()+" keeps the old passwords")
}
