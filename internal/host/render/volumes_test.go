package render

import (
	"os"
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
