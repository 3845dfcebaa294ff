package support

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/mask"
)

func TestBundle_HidesSecrets(t *testing.T) {
	b := newBundle(filepath.Join(t.TempDir(), "bundle.tar.gz"), mask.New("from-a-secret"))
	b.add("log.txt", func() (any, error) {
		return []byte("from-a-secret, in-a-variable, in-an-address, backend-1, password=unknown"), nil
	})
	b.add("broken.yaml", func() (any, error) { return nil, errors.New("timeout") })
	b.hideContainers(&corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Env: []corev1.EnvVar{
		{Name: "SPRING_DATASOURCE_PASSWORD", Value: "in-a-variable"},
		{Name: "DATABASE_URL", Value: "postgresql://shop:in-an-address@db/shop"},
		{Name: "HOSTNAME", Value: "backend-1"},
		{Name: "AUTHENTICATION", Value: "backend-1"},
	}}}}})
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
	require.Equal(t, "***, ***, ***, backend-1, password=***", string(content))
	require.Equal(t, []string{"broken.yaml: timeout"}, b.Result.Missing)
}

// YAML doubles a quote, and folds a long line at a space.
func TestBundle_MasksObjectsBeforeTheyAreQuoted(t *testing.T) {
	const secret = "marker's: long secret with spaces"
	b := newBundle("", mask.New(secret))
	pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{
		Name: "postgres", Args: []string{"--password", "postgres", strings.Repeat("word ", 13) + secret},
		Env: []corev1.EnvVar{{Name: "DB_PASSWORD", Value: "postgres"}, {Name: "DB_USER", Value: "postgres"}},
	}}}}
	b.hideContainers(pod)
	pod.Status.Message = strings.Repeat("word ", 13) + secret
	text, err := b.masked(pod)
	require.NoError(t, err)
	require.NotContains(t, string(text), "marker")
	var read corev1.Pod
	require.NoError(t, yaml.Unmarshal(text, &read))
	c := read.Spec.Containers[0]
	require.Equal(t, []string{"postgres", "***", "***", "postgres"},
		[]string{c.Name, c.Args[1], c.Env[0].Value, c.Env[1].Value})
}

func TestSettings_HaveNoShortOrFoldedSecret(t *testing.T) {
	file := filepath.Join(t.TempDir(), "pawskind.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`name: shop # of the team
apps:
  web:
    command: [run, --token, leak, --port, 80]
    entrypoint: run --password leak
    env:
      # name: API_KEY
      # value: leak
      SHARED: &shared leak
      DB_PASSWORD: *shared
      SMTP_PASS: >-
        leak and
        leak
spec: {apps: [{env: [{name: API_KEY, value: leak}, {name: MODE, value: fast}]}]}
`), 0o600))
	b := newBundle("", mask.New())
	content, err := b.settings(file)
	require.NoError(t, err)
	text, err := b.masked(content)
	require.NoError(t, err)
	require.NotContains(t, string(text), "leak")
	require.NoError(t, yaml.Unmarshal(text, new(any)))
	for _, kept := range []string{"name: shop", "--port, 80", "value: fast"} {
		require.Contains(t, string(text), kept)
	}
}
