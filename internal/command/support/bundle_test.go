package support

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/mask"
)

func TestBundle_HidesSecrets(t *testing.T) {
	b := &bundle{masks: mask.New("from-a-secret"), parts: map[string][]byte{}}
	b.Result.File = filepath.Join(t.TempDir(), "bundle.tar.gz")
	b.add("log.txt", func() (any, error) {
		return []byte("from-a-secret, in-a-variable, in-an-address, backend-1, with-any-name, in-a-build"), nil
	})
	b.add("broken.yaml", func() (any, error) { return nil, errors.New("timeout") })
	b.hideVariables(&corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Env: []corev1.EnvVar{
		{Name: "SPRING_DATASOURCE_PASSWORD", Value: "in-a-variable"},
		{Name: "DATABASE_URL", Value: "postgresql://shop:in-an-address@db/shop"},
		{Name: "HOSTNAME", Value: "backend-1"},
		{Name: "AUTHENTICATION", Value: "backend-1"},
	}}}}})
	b.hideProject(map[string]string{"SMTP_ACCOUNT": "with-any-name"},
		[]project.App{{BuildArgs: map[string]string{"NPM_TOKEN": "in-a-build"}}})
	require.NoError(t, b.write())

	file, err := os.Open(b.Result.File)
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	compressed, err := gzip.NewReader(file)
	require.NoError(t, err)
	archive := tar.NewReader(compressed)
	header, err := archive.Next()
	require.NoError(t, err)
	require.Equal(t, "bundle/log.txt", header.Name)
	content, err := io.ReadAll(archive)
	require.NoError(t, err)
	require.Equal(t, "***, ***, ***, backend-1, ***, ***", string(content))
	require.Equal(t, []string{"broken.yaml: timeout"}, b.Result.Missing)
}

// A Compose file can write a variable of .env into a command, which is in the description of the pod.
func TestHideStack_HidesTheVariablesOfTheComposeFile(t *testing.T) {
	root := t.TempDir()
	for name, content := range map[string]string{
		project.File: "compose: compose.yaml", ".env": "API_TOKEN=only-in-a-command",
		"compose.yaml": `services: {web: {image: a, command: "run --token=${API_TOKEN}"}}`,
	} {
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(content), 0o600))
	}
	config, err := project.Load(root, nil, nil)
	require.NoError(t, err)
	b := newBundle("")
	b.hideStack(workspace.Read(t.Context(), config, t.TempDir()))
	require.Equal(t, "--token=***", b.masks.Text("--token=only-in-a-command"))
}
