package render

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/project"
)

// An environment file of the first release names the apps of this repository, which get their images and host ports.
func TestEnvironment_KeepsAFileOfTheFirstRelease(t *testing.T) {
	file := filepath.Join(t.TempDir(), "environment.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`apiVersion: v1
kind: Namespace
metadata: {name: paws360}
---
apiVersion: paws360.io/v1alpha1
kind: PawsEnvironment
metadata: {name: paws360}
spec:
  apps:
    - {name: backend, image: "pawskind/backend:local", port: 8080}
`), 0o600))
	stack := project.Stack{Apps: []project.App{{Name: "backend", HostPort: 8080}, {Name: "frontend", HostPort: 3000}}}
	env, err := environmentOf(&project.Config{
		Name: "a", DataDir: t.TempDir(), Root: t.TempDir(), Environment: file, Stack: stack, Undeclared: true,
	})
	require.NoError(t, err)
	require.Len(t, env.Spec.Apps, 1)
	require.Equal(t, cluster.NodePort(8080), env.Spec.Apps[0].Expose.NodePort)
	app, found := LocalApp(env.Spec.Apps[0].Image)
	require.True(t, found)
	require.Equal(t, "backend", app)

	UseNodePorts(env, cluster.Record{Ports: []cluster.PortMapping{{Host: 8080, Node: 30080}}})
	require.Equal(t, int32(30080), env.Spec.Apps[0].Expose.NodePort)
}

func TestEnvironmentDocument_NamesWhatItFinds(t *testing.T) {
	sample, err := os.ReadFile("../../../config/samples/pawsenvironment.yaml")
	require.NoError(t, err)
	document, _ := environmentDocument(sample)
	require.Contains(t, string(document), "kind: PawsEnvironment")
	document, kinds := environmentDocument(
		[]byte("apiVersion: v1\nkind: Namespace\n---\napiVersion: apps/v1\nkind: Deployment\n"),
	)
	require.Nil(t, document)
	require.Equal(t, []string{"v1 Namespace", "apps/v1 Deployment"}, kinds)
}
