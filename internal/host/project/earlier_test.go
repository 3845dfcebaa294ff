package project

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// earlierFile is the pawskind.yaml of the first release.
const earlierFile = `name: pawskind
profile: full
nodes: 1
ports:
  frontend: 3100
  backend: 8080
  postgres: 5432
  redis: 6379
`

func checkout(t *testing.T, file string) string {
	t.Helper()
	root := t.TempDir()
	for _, name := range []string{
		"go.mod", "images/x", "internal/host/noregistry/bases/x", "hack/x", "test/apps/backend/x",
		"test/apps/frontend/x",
	} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), nil, 0o600))
	}
	require.NoError(t, os.WriteFile(filepath.Join(root, File), []byte(file), 0o600))
	return root
}

func TestLoad_RunsTheAppsOfTheFirstRelease(t *testing.T) {
	c, err := Load(checkout(t, earlierFile), map[string]string{"PAWSKIND_PORT_BACKEND": "8090"}, nil)
	require.NoError(t, err)
	require.Len(t, c.Apps, 2)
	ports := map[string]int{}
	for _, app := range c.Apps {
		ports[app.Name] = app.HostPort
	}
	require.Equal(t, map[string]int{"backend": 8090, "frontend": 3100}, ports)

	for _, file := range []string{"name: a\napps: {}\n", "name: a\ncompose: compose.yaml\n"} {
		c, err = Load(checkout(t, file), nil, nil)
		require.NoError(t, err)
		require.Empty(t, c.Apps, file)
	}
}

func TestLoad_AcceptsThePortsOfTheFirstReleaseElsewhere(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(root, File), []byte(earlierFile), 0o600))
	c, err := Load(root, nil, map[string]string{"ports.frontend": "3200"})
	require.NoError(t, err)
	require.Empty(t, c.Apps)
}

// The apps of this repository are the same with and without a key for them.
func TestEarlierApps_AreThoseOfThisRepository(t *testing.T) {
	text, err := os.ReadFile("../../../" + File)
	require.NoError(t, err)
	now, err := Load(checkout(t, string(text)), nil, nil)
	require.NoError(t, err)
	before, err := Load(checkout(t, "name: pawskind\n"), nil, nil)
	require.NoError(t, err)
	require.Len(t, before.Apps, len(now.Apps))
	for i := range now.Apps {
		now.Apps[i].Path, before.Apps[i].Path = filepath.Base(now.Apps[i].Path), filepath.Base(before.Apps[i].Path)
	}
	require.Equal(t, now.Apps, before.Apps)
}

// A node can do everything on this machine, so a cloned repository must not choose it. Commands that need no node work.
func TestCheckNodeImage_AsksForConsent(t *testing.T) {
	root := t.TempDir()
	load := func(image string, env map[string]string) error {
		require.NoError(t, os.WriteFile(filepath.Join(root, File), []byte("name: a\nnodeImage: "+image+"\n"), 0o600))
		c, err := Load(root, env, nil)
		require.NoError(t, err)
		return c.CheckNodeImage()
	}
	require.NoError(t, load("kindest/node:v1.35.0", nil))
	require.ErrorContains(t, load("registry.example/node:1", nil), "--set nodeImage=registry.example/node:1")
	require.NoError(t, load("a:1", map[string]string{"PAWSKIND_NODE_IMAGE": "registry.example/node:1"}))
}
