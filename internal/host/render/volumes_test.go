package render

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestClaims_UseFoldersOfProvisioner(t *testing.T) {
	env, err := environmentOf(configOf(project.ProfileFull))
	require.NoError(t, err)
	claims := Claims(env)
	require.Len(t, claims, 12)
	require.Equal(t, Claim{Namespace: "paws360", Name: "data-etcd-1", Size: "1Gi"}, claims[0])
	require.Equal(t, Claim{Namespace: "paws360", Name: "data-patroni-1", Size: "5Gi"}, claims[3])
	got, err := yaml.Marshal(claims[3].Volume())
	require.NoError(t, err)
	want, err := os.ReadFile("testdata/volume.yaml")
	require.NoError(t, err)
	require.Equal(t, string(want), string(got))
}

func TestFolders_AreWritable(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, Folders(root, []Claim{{Namespace: "ns", Name: "data-etcd-1", Size: "1Gi"}}))
	info, err := os.Stat(filepath.Join(root, "ns", "data-etcd-1"))
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o777), info.Mode().Perm())
	require.NoError(t, Folders(root, []Claim{{Namespace: "ns", Name: "data-etcd-1", Size: "1Gi"}}))
}

func TestCheckData_AcceptsOnlyOwnFolders(t *testing.T) {
	root := filepath.Join(t.TempDir(), "data", "pawskind")
	require.NoError(t, CheckData(root), "nothing is there")
	require.NoError(t, Folders(root, []Claim{{Namespace: "paws", Name: "data-etcd-1", Size: "1Gi"}}))
	info, err := os.Stat(root)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o700), info.Mode().Perm(), "other users cannot enter")
	require.NoError(t, os.WriteFile(filepath.Join(root, "of a claim of the user"), nil, 0o600))
	require.NoError(t, CheckData(root), "later files belong to the cluster")

	for name, c := range map[string]struct {
		file string
		fine bool
	}{
		"data of an older version": {"paws/shape.json", true},
		"the user's own documents": {"thesis/chapter-1.txt", false},
	} {
		t.Run(name, func(t *testing.T) {
			root := t.TempDir()
			file := filepath.Join(root, c.file)
			require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
			require.NoError(t, os.WriteFile(file, nil, 0o600))
			require.Equal(t, c.fine, Folders(root, []Claim{{Namespace: "paws", Name: "data-etcd-1", Size: "1Gi"}}) == nil)
			require.Equal(t, c.fine, CheckData(root) == nil)
		})
	}
}
