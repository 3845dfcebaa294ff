package render

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/compose"
	"github.com/paws360/pawskind/internal/problem"
)

func TestCheckShape_RefusesOtherShape(t *testing.T) {
	root := t.TempDir()
	full, err := environmentOf(configOf(project.ProfileFull))
	require.NoError(t, err)
	fast, err := environmentOf(configOf(project.ProfileFast))
	require.NoError(t, err)
	require.NoError(t, CheckShape(root, full), "no data yet")
	require.NoError(t, os.Mkdir(filepath.Join(root, full.Namespace), 0o755))
	require.NoError(t, SaveShape(root, full, Servers{}))
	require.NoError(t, CheckShape(root, full))
	err = CheckShape(root, fast)
	require.ErrorContains(t, err, "is of 3 etcd members, 1 are asked for")
	require.Equal(t, problem.DataDiffers, problem.Of(err)[0].Code)
	require.Equal(t, problem.ExitValidation, problem.Exit(err))
	require.NoError(t, CheckShape(root, full), "the old settings still work")
	full.Spec.Postgres.Version = "15"
	require.ErrorContains(t, CheckShape(root, full), "is of PostgreSQL 17, 15 is asked for")
}

func TestStoredDatabases_KeepsDataWhereItIs(t *testing.T) {
	root := t.TempDir()
	env, err := environmentOf(configOf(project.ProfileFull))
	require.NoError(t, err)
	require.Nil(t, StoredDatabases(root, env.Namespace), "no data yet")
	require.NoError(t, os.Mkdir(filepath.Join(root, env.Namespace), 0o755))
	require.NoError(t, SaveShape(root, env, Servers{}))
	require.False(t, UsesPostgres(root, env.Namespace))
	env.Spec.Postgres.Aliases, env.Spec.Apps = []string{"db"}, []v1alpha1.AppSpec{{Name: "series-db"}}
	require.NoError(t, SaveShape(root, env, Servers{}))
	require.True(t, UsesPostgres(root, env.Namespace))
	stored := StoredDatabases(root, env.Namespace)
	require.Equal(t, compose.InCluster, stored("DB"))
	require.Equal(t, compose.InOwnVolume, stored("series_db"))
	require.Equal(t, compose.Nowhere, stored("stock-db"))

	// Older versions replaced all databases and did not store which.
	require.NoError(t, os.WriteFile(shapeFile(root, env.Namespace), []byte(`{"etcd":3,"postgres":"17"}`), 0o600))
	require.Equal(t, compose.InCluster, StoredDatabases(root, env.Namespace)("stock-db"))
	require.True(t, UsesPostgres(root, env.Namespace))
}
