package plan

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// planOf plans a repository with these files. It returns its settings and its notes.
func planOf(t *testing.T, files map[string]string) (string, error) {
	t.Helper()
	root := t.TempDir()
	require.NoError(t, exec.CommandContext(t.Context(), "git", "init", "--quiet", root).Run())
	for name, content := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(content), 0o644))
	}
	plan, err := Find(t.Context(), root, "shop")
	return plan.Draft.Render() + fmt.Sprint(plan.Stack.Notes), err
}

func TestFind_PassesOverNothingInSilence(t *testing.T) {
	const web, node = "services:\n  web: {image: web, ports: ['80:80']", `{"scripts": {"start": "node server.js"}}`
	const image = "FROM node\nCOPY . .\nEXPOSE 3000\nCMD node server.js\n"
	for want, files := range map[string]map[string]string{
		"compose: compose.yaml\n":  {"compose.yaml": web + "}\n", ".gitignore": "compose.yaml\n"},
		"composeProfiles: [dev]\n": {"compose.yaml": web + ", profiles: [dev, prod]}\n"},
		"compose: [compose.yaml, compose.db.yaml]\n": {
			"compose.yaml": web + ", depends_on: [db]}\n", "compose.db.yaml": "services:\n  db: {image: postgres}\n",
		},
		".devcontainer/compose.yaml": {
			".devcontainer/compose.yaml": web + "}\n", "package.json": node, "server.js": "app.listen(3000)",
		},
		"uses localhost, which is its own pod": {"package.json": node, "server.js": `app.listen(3000, "127.0.0.1")`},
		"a guess":                              {"package.json": node, "server.js": "app.listen(port)"},
		"of the example: BRAND_NEW": {
			"package.json": node, "server.js": "app.listen(3000)", ".env.example": "BRAND_NEW=1\n",
		},
		"the same server again, or a package: deb/Dockerfile": {
			"package.json": node, "Dockerfile": image, "deb/Dockerfile": "FROM debian\nCMD dpkg-buildpackage\n",
		},
	} {
		got, err := planOf(t, files)
		require.NoError(t, err, want)
		require.Contains(t, got, want)
	}
	_, err := planOf(t, map[string]string{"compose.yaml": web + ", profiles: [a, b]}\n"})
	require.ErrorContains(t, err, "each service of compose.yaml has a profile: a, b")
}

func TestFind_NamesTheServersAndHowTheyDiffer(t *testing.T) {
	root := t.TempDir()
	compose := "services:\n  db: {image: 'postgres:12'}\n  cache: {image: 'valkey/valkey:8'}\n"
	require.NoError(t, os.WriteFile(filepath.Join(root, "compose.yaml"), []byte(compose), 0o644))
	plan, err := Find(t.Context(), root, "shop")
	require.NoError(t, err)
	require.Equal(t, [][]string{
		{"PostgreSQL 14", "highly available", "db", ""}, {"Valkey 8", "highly available", "cache", ""},
	}, plan.DatabaseRows())
	require.Contains(t, fmt.Sprint(plan.Stack.Notes), "db is PostgreSQL 14, not 12")
}
