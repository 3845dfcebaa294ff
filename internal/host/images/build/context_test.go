package build

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// folder creates a folder outside of git with these files.
func folder(t *testing.T, files map[string]string) string {
	t.Helper()
	root := t.TempDir()
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(root))
	for name, content := range files {
		file := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(content), 0o644))
	}
	return root
}

func TestSources_LeavesOutGeneratedFolders(t *testing.T) {
	root := folder(t, map[string]string{
		".gitignore": "/target\nnode_modules\n.env\n*.log\ndata/\n",
		".env":       "A=1", "app.log": "", "src/a.js": "", "target/app.jar": "", "target/classes/A.class": "",
		"web/node_modules/x/index.js": "", "data/pg/1": "",
	})
	always := []string{".env", ".gitignore", "src/a.js"}
	for _, git := range []bool{false, true} {
		if git {
			require.NoError(t, exec.Command("git", "-C", root, "init", "-q").Run())
		} else {
			require.NoError(t, os.RemoveAll(filepath.Join(root, "data")))
			require.NoError(t, os.Remove(filepath.Join(root, "app.log")))
		}
		names, err := sources(root, []string{".", "web"})
		require.NoError(t, err)
		require.ElementsMatch(t, always, names, "git: %t", git)

		names, err = sources(root, []string{"target/*.jar", "web/node_modules"})
		require.NoError(t, err)
		require.ElementsMatch(t, append([]string{"target/app.jar", "target/classes/A.class", "web/node_modules/x/index.js"},
			always...), names, "git: %t", git)
	}
}

// The folder of pawskind has the project's passwords, and ignores itself.
func TestSources_LeavesOutSecrets(t *testing.T) {
	root := folder(t, map[string]string{"a.js": "", ".local/.gitignore": "*", ".local/secrets.env": "A=1"})
	for _, git := range []bool{false, true} {
		if git {
			require.NoError(t, exec.Command("git", "-C", root, "init", "-q").Run())
		}
		names, err := sources(root, []string{".", "*"})
		require.NoError(t, err)
		require.Equal(t, []string{"a.js"}, names, "git: %t", git)
	}
}

func TestSources_IncludesSubmodules(t *testing.T) {
	root := folder(t, map[string]string{"a": "", "library/b": "", "library/target/c": ""})
	require.NoError(t, exec.Command("git", "-C", filepath.Join(root, "library"), "init", "-q").Run())
	require.NoError(t, exec.Command("git", "-C", root, "init", "-q").Run())
	names, err := sources(root, nil)
	require.NoError(t, err)
	require.Contains(t, names, "library/b")
}

func TestCovers(t *testing.T) {
	for pattern, want := range map[string]bool{
		"web/dist": true, "web/dist/index.html": true, "*/dist/*": true, "web": false,
		".": false, "dist": false, "api/dist": false,
	} {
		require.Equal(t, want, covers([]string{pattern}, "web/dist"), pattern)
	}
}

func TestWithoutIgnored(t *testing.T) {
	root := folder(t, map[string]string{
		".dockerignore":                 "**/*.md\n!README.md\n/docs\n",
		"docker/api.dockerignore":       "*\n!src\n",
		"docker/Dockerfile.placeholder": "",
	})
	names := []string{"README.md", "docs/a.txt", "notes.md", "src/a.js", "src/b.md"}
	kept, err := withoutIgnored(root, "Dockerfile", names)
	require.NoError(t, err)
	require.Equal(t, []string{"README.md", "src/a.js"}, kept)

	kept, err = withoutIgnored(root, "docker/api", names)
	require.NoError(t, err)
	require.Equal(t, []string{"src/a.js", "src/b.md"}, kept)
}

func TestSources_LeavesOutAFolderThatALinkHasReplaced(t *testing.T) {
	top := t.TempDir()
	const script = `mkdir -p shop/conf outside && touch shop/main.go shop/conf/key outside/key && cd shop &&
		git init -q && git add . && rm -r conf && ln -s ../outside conf`
	command := exec.Command("sh", "-c", script)
	command.Dir = top
	require.NoError(t, command.Run())
	names, err := sources(filepath.Join(top, "shop"), nil)
	require.NoError(t, err)
	require.Contains(t, names, "main.go")
	require.NotContains(t, names, "conf/key")
}

func TestSources_LeavesOutDataInTheProject(t *testing.T) {
	names, err := sources(folder(t, map[string]string{
		"main.go": "", "data/.snapshots/shop/one/data/.pawskind": "", "data/.snapshots/shop/one/data/secrets.env": "",
	}), nil)
	require.NoError(t, err)
	require.Equal(t, []string{"main.go"}, names)
}
