package dashboard

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

const web = "../../internal/command/dashboard/web"

// packages installs the npm packages of the page, if they are missing, and returns their folder.
func packages(t *testing.T) string {
	t.Helper()
	if _, err := os.Stat(web + "/node_modules/.package-lock.json"); err != nil {
		npm(t, web, "ci", "--no-audit", "--no-fund", "--prefer-offline")
	}
	return web
}

func npm(t *testing.T, folder string, arguments ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), "npm", arguments...)
	command.Dir = folder
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
}

func TestPage_FunctionsOfTheScript(t *testing.T) { npm(t, packages(t), "test") }

// The built files in the repository are those that a build makes of the sources.
func TestPage_BuildIsReproducible(t *testing.T) {
	folder := t.TempDir()
	from, err := filepath.Abs(packages(t))
	require.NoError(t, err)
	for _, name := range []string{
		"src", "test", "node_modules", "package.json", "package-lock.json", "tsconfig.json", "build.mjs",
	} {
		require.NoError(t, os.Symlink(filepath.Join(from, name), filepath.Join(folder, name)))
	}
	npm(t, folder, "run", "build")
	files, err := os.ReadDir(filepath.Join(from, "dist"))
	require.NoError(t, err)
	for _, file := range files {
		want, err := os.ReadFile(filepath.Join(folder, "dist", file.Name()))
		require.NoError(t, err)
		have, err := os.ReadFile(filepath.Join(from, "dist", file.Name()))
		require.NoError(t, err)
		require.Equal(
			t,
			string(want),
			string(have),
			"%s: run npm --prefix internal/command/dashboard/web run build",
			file.Name(),
		)
	}
}
