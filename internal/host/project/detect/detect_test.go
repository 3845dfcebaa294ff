package detect

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-git/go-git/v5/plumbing/format/index"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

var update = flag.Bool("update", false, "write the golden files")

// golden compares a value with its golden file. Absolute paths begin with ROOT there.
func golden(t *testing.T, root string, value any) {
	t.Helper()
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	require.NoError(t, encoder.Encode(value))
	absolute, err := filepath.Abs(root)
	require.NoError(t, err)
	got := strings.ReplaceAll(b.String(), absolute, "ROOT")
	file := root + ".json"
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), got, "run: go test ./internal/host/project/detect -update")
}

// shown is a service with its variables, which are not part of its JSON.
type shown struct {
	Service
	Env map[string]string `json:"env"`
}

func TestFind(t *testing.T) {
	for _, name := range []string{"maven", "gradle", "nextjs", "monorepo"} {
		t.Run(name, func(t *testing.T) {
			root := filepath.Join("testdata", name)
			found, err := Find(root)
			require.NoError(t, err)
			var services []shown
			for _, s := range found.Services {
				services = append(services, shown{s, s.Env})
			}
			golden(t, root, map[string]any{"services": services, "notes": found.Notes})
		})
	}
}

// write creates a repository with these files and returns its folder.
func write(t *testing.T, files map[string]string) string {
	t.Helper()
	root := t.TempDir()
	for name, content := range files {
		file := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(content), 0o644))
	}
	return root
}

const server = `{"scripts": {"start": "node ."}}`

func names(found Found) []string {
	var list []string
	for _, s := range found.Services {
		list = append(list, s.Name)
	}
	return list
}

func TestFind_SkipsWhatGitIgnores(t *testing.T) {
	root := write(t, map[string]string{
		".gitignore": "old/\n*.json\n!/new/package.json\n", "old/package.json": server, "new/package.json": server,
		"node_modules/express/package.json": server, "tracked/package.json": server, "draft/package.json": server,
	})
	require.NoError(t, os.Mkdir(filepath.Join(root, ".git"), 0o755))
	file, err := os.Create(filepath.Join(root, ".git", "index"))
	require.NoError(t, err)
	entries := []*index.Entry{{Name: "tracked/package.json"}}
	require.NoError(t, index.NewEncoder(file).Encode(&index.Index{Version: 2, Entries: entries}))
	require.NoError(t, file.Close())

	found, err := Find(root)
	require.NoError(t, err)
	require.Equal(t, []string{"new", "tracked"}, names(found))
}

func TestFind_ChoosesComposeFile(t *testing.T) {
	built := "services: {a: {build: .}, b: {build: .}}\n"
	for name, test := range map[string]struct{ files, want string }{
		"usual name":     {"docker-compose.yml docker-compose.ci.yml", "docker-compose.yml docker-compose.ci.yml"},
		"newer name":     {"docker-compose.yml compose.yaml", "compose.yaml docker-compose.yml"},
		"no override":    {"compose.yaml compose.override.yaml", "compose.yaml"},
		"in a folder":    {"infra/prod/compose.yml infra/dev/compose.yml", "infra/dev/compose.yml infra/prod/compose.yml"},
		"no other files": {"composer.yaml docs/compose.yaml", ""},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{}
			for _, file := range strings.Fields(test.files) {
				files[file] = built
			}
			found, err := Find(write(t, files))
			require.NoError(t, err)
			require.Equal(t, test.want, strings.Join(found.Compose, " "))
		})
	}
}

func TestFind_PublishesEachPortOnce(t *testing.T) {
	found, err := Find(write(t, map[string]string{
		"a/package.json": server, "b/package.json": server,
		"c/Dockerfile": "FROM nginx\nCOPY index.html /\n", "c/index.html": "",
	}))
	require.NoError(t, err)
	var ports []int
	for _, s := range found.Services {
		ports = append(ports, s.HostPort)
	}
	require.ElementsMatch(t, []int{3000, 3001, 8080}, ports)
	require.Equal(t, project.KindDockerfile, found.Services[0].Kind)
}
