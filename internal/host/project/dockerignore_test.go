package project

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestIgnoreLocal_KeepsWhatTheFileHas(t *testing.T) {
	const added = "# Data and passwords of pawskind\n.local\n"
	for before, after := range map[string]string{
		"":                 added,
		"node_modules":     "node_modules\n" + added,
		".*\n!.local\n":    ".*\n!.local\n" + added,
		"dist\r\n":         "dist\r\n# Data and passwords of pawskind\r\n.local\r\n",
		"*\n!src\n":        "*\n!src\n",
		"\ufeff/.local/\n": "\ufeff/.local/\n",
	} {
		for _, name := range []string{".dockerignore", "Dockerfile.dockerignore"} {
			root := t.TempDir()
			require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(before), 0o644))
			for _, exposing := range ExposingLocal(root) {
				require.NoError(t, IgnoreLocal(root, exposing))
			}
			content, err := os.ReadFile(filepath.Join(root, name))
			require.NoError(t, err)
			require.Equal(t, after, string(content))
			require.Empty(t, ExposingLocal(root))
		}
	}
}

func TestIgnoreLocal_WritesNothingOutsideTheProject(t *testing.T) {
	root, outside := t.TempDir(), filepath.Join(t.TempDir(), "profile")
	require.NoError(t, os.Symlink(outside, filepath.Join(root, ".dockerignore")))
	require.Error(t, IgnoreLocal(root, ".dockerignore"))
	require.NoFileExists(t, outside)
}
