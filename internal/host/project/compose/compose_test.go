package compose

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

var update = flag.Bool("update", false, "write the golden files")

// golden compares a stack with its golden file. Absolute paths begin with ROOT there.
func golden(t *testing.T, root string, stack project.Stack) {
	t.Helper()
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	require.NoError(t, encoder.Encode(stack))
	absolute, err := filepath.Abs(root)
	require.NoError(t, err)
	got := strings.ReplaceAll(b.String(), absolute, "ROOT")
	file := root + ".json"
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), got, "run: go test ./internal/host/project/compose -update")
}

func app(t *testing.T, stack project.Stack, name string) project.App {
	t.Helper()
	for _, a := range stack.Apps {
		if a.Name == name {
			return a
		}
	}
	t.Fatalf("no app %s", name)
	return project.App{}
}

func TestRead_Shop(t *testing.T) {
	stack, err := Read(t.Context(), "testdata/shop", "docker-compose.yml", Databases{})
	require.NoError(t, err)
	golden(t, "testdata/shop", stack)

	require.Equal(t, map[string]string{
		"DB_HOST": "shop_db", "DB_USER": "shop", "DB_PASSWORD": "very-secret", "LOG_LEVEL": "debug", "MAIL_KEY": "",
		"SPRING_DATASOURCE_URL": "jdbc:postgresql://shop_db:5432/shop", "SPRING_DATA_REDIS_HOST": "redis",
	}, app(t, stack, "backend").Env)
	require.Equal(t, "very-secret", stack.Postgres.Password)
	require.Equal(t, "dev-redis", stack.Redis.Password)
	for _, note := range stack.Notes {
		require.NotContains(t, note.Text, "very-secret")
	}
}

func TestRead_ClusterMadeByHandIsOneDatabase(t *testing.T) {
	stack, err := Read(t.Context(), "testdata/cluster", "compose.yaml", Databases{})
	require.NoError(t, err)
	golden(t, "testdata/cluster", stack)

	require.Equal(t, "from-a-file", stack.Postgres.Password)
	require.Equal(t, "hidden", stack.Redis.Password)
	url := app(t, stack, "api").Env["DATABASE_URL"]
	require.Equal(t, "postgres://postgres:x@patroni1:5432/orders?sslmode=disable", url)
}

// write creates a project with these files and returns its folder.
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

func TestRead_NamesWhatIsMissing(t *testing.T) {
	for name, test := range map[string]struct {
		files  map[string]string
		want   []string
		remedy string
	}{
		"required variables": {
			files: map[string]string{
				"compose.yaml": "services:\n  a:\n    image: a\n    environment:\n      A: ${KEY:?}\n      B: ${TOKEN:?needed}\n",
				".env.example": "KEY=\n",
			},
			want:   []string{"compose.yaml:5: these variables need a value: KEY, TOKEN"},
			remedy: "Copy .env.example to .env and fill in its values",
		},
		"variables of another file": {
			files:  map[string]string{"compose.yaml": `services: {a: {image: "${KEY:?use --env-file shop.env}"}}`},
			remedy: "Add the lines of shop.env to .env",
		},
		"env_file": {
			files:  map[string]string{"compose.yaml": "services:\n  a:\n    image: a\n    env_file: app.env\n"},
			want:   []string{"app.env not found"},
			remedy: "Create",
		},
		"file":          {want: []string{"cannot read compose.yaml", "no such file"}},
		"other content": {files: map[string]string{"compose.yaml": "- a\n"}, want: []string{"is not a Compose file"}},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Read(t.Context(), write(t, test.files), "compose.yaml", Databases{})
			require.Equal(t, problem.ExitValidation, problem.Exit(err))
			for _, want := range test.want {
				require.ErrorContains(t, err, want)
			}
			require.ErrorContains(t, err, test.remedy)
		})
	}
}

func TestRead_NamesTheFileOfAnErrorOnce(t *testing.T) {
	for _, content := range []string{"services:\n  a: [\n", "services: {a: {image: a, prots: []}}"} {
		_, err := Read(t.Context(), write(t, map[string]string{"compose.yaml": content}), "compose.yaml", Databases{})
		require.Error(t, err)
		require.Equal(t, 1, strings.Count(err.Error(), "compose.yaml"), err.Error())
	}
	root := write(t, map[string]string{"compose.yaml": "services: {a: {image: a}}", "compose.override.yaml": "a: [\n"})
	_, err := Read(t.Context(), root, "compose.yaml", Databases{})
	require.ErrorContains(t, err, "compose.override.yaml: ")
}

func TestRead_ErrorsHaveNoSecrets(t *testing.T) {
	service := "services:\n  a:\n    image: a\n"
	for name, files := range map[string]map[string]string{
		"unterminated": {"compose.yaml": service, ".env": "KEY=\"hunter2\n"},
		"wrong name":   {"compose.yaml": service, ".env": "KEY%=hunter2\n"},
		"template":     {"compose.yaml": service + "    environment: {KEY: \"hunter2${\"}\n"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Read(t.Context(), write(t, files), "compose.yaml", Databases{})
			require.Error(t, err)
			require.NotContains(t, err.Error(), "hunter2")
		})
	}
}

func TestRead_FollowsTheVariablesOfDockerCompose(t *testing.T) {
	root := write(t, map[string]string{
		"docker-compose.yml":     "services:\n  a:\n    image: a\n  b:\n    image: b\n    profiles: [extra]\n",
		"docker-compose.dev.yml": "services:\n  a:\n    image: a:dev\n",
		".env":                   "COMPOSE_FILE=docker-compose.yml:docker-compose.dev.yml\nCOMPOSE_PROFILES=extra\n",
	})
	stack, err := Read(t.Context(), root, "docker-compose.yml", Databases{})
	require.NoError(t, err)
	require.Equal(t, "a:dev", app(t, stack, "a").Image)
	require.Equal(t, "b", app(t, stack, "b").Image)
}

func TestRead_LeavesOutWhatCannotRun(t *testing.T) {
	for name, settings := range map[string]string{
		"foreign network": `network_mode: "container:x"`, "no replicas": "scale: 0",
		"program": "provider: {type: x}",
	} {
		t.Run(name, func(t *testing.T) {
			root := write(t, map[string]string{
				"compose.yaml": "services:\n  b:\n    image: b\n    depends_on: [a]\n  a:\n    image: a\n    " + settings + "\n",
			})
			stack, err := Read(t.Context(), root, "compose.yaml", Databases{})
			require.NoError(t, err)
			require.Len(t, stack.Apps, 1)
			require.Empty(t, stack.Apps[0].DependsOn)
			require.Len(t, stack.Notes, 1)
			require.Equal(t, "a", stack.Notes[0].LeftOut)
			require.Equal(t, 7, stack.Notes[0].Line)
		})
	}
}

// What the cluster cannot give a service is noted with its line, and the service runs without it.
func TestRead_NotesWhatServicesLack(t *testing.T) {
	for settings, want := range map[string]string{
		"privileged: true":            "a runs without special rights (privileged)",
		"cap_add: [NET_ADMIN]":        "a runs without special rights (NET_ADMIN)",
		"network_mode: host":          "a runs in the network of the environment",
		"devices: [/dev/kvm]":         "devices of a has no effect here",
		"pid: host":                   "pid of a has no effect here",
		"sysctls: {vm.swappiness: 1}": "a runs without the kernel setting vm.swappiness",
		"volumes: [/var/run/docker.sock:/var/run/docker.sock]": "a runs without /var/run/docker.sock",
		"volumes: [/:/host]": "a runs without / of this machine",
	} {
		root := write(t, map[string]string{"compose.yaml": "services:\n  a:\n    image: a\n    " + settings + "\n"})
		stack, err := Read(t.Context(), root, "compose.yaml", Databases{})
		require.NoError(t, err, settings)
		require.Len(t, stack.Apps, 1, settings)
		require.Len(t, stack.Notes, 1, settings)
		require.Contains(t, stack.Notes[0].Text, want)
		require.Equal(t, 4, stack.Notes[0].Line, settings)
	}
}

func TestRead_NamesVariablesBehindOtherErrors(t *testing.T) {
	root := write(t, map[string]string{
		"compose.yaml": "services:\n  a:\n    image: a\n    ports: [\"${PORT}:${PORT}\"]\n",
	})
	_, err := Read(t.Context(), root, "compose.yaml", Databases{})
	require.ErrorContains(t, err, "These variables have no value: PORT (line 4)")
}

func TestRead_IgnoresOverrideWithoutContent(t *testing.T) {
	root := write(t, map[string]string{
		"compose.yaml": "services:\n  a:\n    image: a\n", "compose.override.yaml": "# services:\n",
	})
	_, err := Read(t.Context(), root, "compose.yaml", Databases{})
	require.NoError(t, err)
}

func TestRead_ChoosesWhichDatabasesAreReplaced(t *testing.T) {
	root := write(t, map[string]string{"compose.yaml": `services:
  first: {image: "postgres:17", environment: {POSTGRES_USER: one}}
  second: {image: "postgres:17", environment: {POSTGRES_USER: two}}
  series: {image: "timescale/timescaledb:latest-pg17"}
  cache: {image: "redis:7"}
  queue: {image: "redis:7"}
`})
	names := func(databases Databases) (apps []string, aliases []string) {
		stack, err := Read(t.Context(), root, "compose.yaml", databases)
		require.NoError(t, err)
		for _, a := range stack.Apps {
			apps = append(apps, a.Name)
		}
		return apps, append(stack.Postgres.Aliases, stack.Redis.Aliases...)
	}
	apps, aliases := names(Databases{})
	require.Equal(t, []string{"second", "series", "queue"}, apps, "they run from their own images")
	require.Equal(t, []string{"first", "cache"}, aliases)

	apps, aliases = names(Databases{Choices: map[string]string{"first": "image", "cache": "image", "queue": "ha"}})
	require.Equal(t, []string{"first", "series", "cache"}, apps)
	require.Equal(t, []string{"second", "queue"}, aliases)

	apps, aliases = names(Databases{Stored: func(name string) Place {
		return map[string]Place{"second": InCluster, "series": InCluster, "cache": InOwnVolume}[name]
	}})
	require.Equal(t, []string{"first", "cache"}, apps)
	require.Equal(t, []string{"second", "series", "queue"}, aliases, "where their data is")

	_, err := Read(t.Context(), root, "compose.yaml", Databases{Choices: map[string]string{"other": "ha"}})
	require.ErrorContains(t, err, "databases names other, which compose.yaml does not have")
}
