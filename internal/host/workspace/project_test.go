package workspace

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

// newFolder returns an empty folder for a project. The user's own settings and variables do not reach it.
func newFolder(t *testing.T) string {
	t.Helper()
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	t.Setenv("COMPOSE_PROFILES", "")
	require.NoError(t, os.Unsetenv("COMPOSE_PROFILES"))
	root := filepath.Join(project.Resolve(t.TempDir()), "shop")
	require.NoError(t, os.Mkdir(root, 0o755))
	return root
}

func writeFiles(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for name, content := range files {
		file := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(content), 0o644))
	}
}

// readProject reads the project in a folder. With joined, its services stay in Docker Compose.
func readProject(t *testing.T, root string, joined *project.Joined) *project.Config {
	t.Helper()
	settings, err := project.Load(root, nil, nil)
	require.NoError(t, err)
	config := Read(t.Context(), settings.Joining(joined), settings.ClusterData())
	require.NoError(t, config.Unread)
	return config
}

func noteTexts(c *project.Config) (texts []string) {
	for _, note := range c.Stack.Notes {
		texts = append(texts, note.Text)
	}
	return texts
}
