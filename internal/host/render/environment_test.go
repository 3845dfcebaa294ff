package render

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
)

func configOf(profile string) *project.Config {
	stack := project.Stack{Apps: []project.App{{Name: "backend", HostPort: 8080}, {Name: "frontend", HostPort: 3000}}}
	return &project.Config{Namespace: "paws360", Profile: profile, Stack: stack}
}

func TestEnvironment_FastHasSingleMembers(t *testing.T) {
	env, err := environmentOf(configOf(project.ProfileFast))
	require.NoError(t, err)
	require.Len(t, Claims(env), 4)
	require.Equal(t, v1alpha1.SynchronousOff, env.Spec.Postgres.SynchronousMode)
	require.Equal(t, int32(0), *env.Spec.Redis.MinReplicasToWrite)
}

func TestLocalApp(t *testing.T) {
	name, local := LocalApp("pawskind.invalid/backend:local")
	require.True(t, local)
	require.Equal(t, "backend", name)
	for _, image := range []string{"pawskind.invalid/backend:abc", "example.com/other:1", "backend:local"} {
		_, local := LocalApp(image)
		require.False(t, local, image)
	}
}

func TestEnvironmentFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "env.yaml")
	c := configOf(project.ProfileFull)
	c.Environment = file
	require.NoError(
		t,
		os.WriteFile(
			file,
			[]byte(
				"apiVersion: paws360.io/v1alpha1\nkind: PawsEnvironment\nmetadata: {name: mine}\n"+
					"spec: {etcd: {replicas: 5}, redis: {expose: {nodePort: 31000}}}\n",
			),
			0o644,
		),
	)
	env, err := environmentOf(c)
	require.NoError(t, err)
	require.Equal(t, "mine", env.Name)
	require.Equal(t, "paws360", env.Namespace)
	require.Equal(t, int32(31000), env.Spec.Redis.Expose.NodePort, "what the file says stays")
	require.NotNil(t, env.Spec.Postgres.Expose)

	require.NoError(
		t,
		os.WriteFile(file, []byte("apiVersion: paws360.io/v1alpha1\nkind: PawsEnvironment\nspec: {etcdd: {}}\n"), 0o644),
	)
	_, err = environmentOf(c)
	require.ErrorContains(t, err, "ERR_CONFIG_002")
	require.ErrorContains(t, err, "etcdd")
}

func TestObjects_ContainOnlyRequiredSecrets(t *testing.T) {
	env, err := environmentOf(configOf(project.ProfileFull))
	require.NoError(t, err)
	secrets := map[string]string{naming.KeyRedisPassword: "p", "GITHUB_TOKEN": "mine"}
	objects, err := Objects(env, project.Stack{}, secrets, nil)
	require.NoError(t, err)
	require.Len(t, objects, 4)
	data, _, _ := unstructured.NestedMap(objects[1].Object, "data")
	require.Equal(t, "cA==", data[naming.KeyRedisPassword])
	require.NotContains(t, data, "GITHUB_TOKEN")
	_, found := objects[3].Object["status"]
	require.False(t, found)
}

func environmentOf(c *project.Config) (*v1alpha1.PawsEnvironment, error) {
	return Environment(c, c.ClusterData())
}
