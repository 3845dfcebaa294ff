package project

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "write the golden files")

func TestDraft_Render(t *testing.T) {
	root := "/home/me/shop"
	backend := App{
		Name: "backend", Path: root, Kind: KindDockerfile, Dockerfile: "infrastructure/docker/Dockerfile", Port: 8086,
	}
	frontend := App{
		Name: "frontend", Path: root + "/frontend", Kind: KindNextJS, Port: 3000, HostPort: 3000,
		DependsOn: []string{"postgres", "redis"}, Env: map[string]string{"DB_HOST": "$(PGHOST)", "WORKERS": "4"},
	}
	reasons := map[string]string{"dockerfile": "Dockerfile does not exist", "port": "application.yml:21"}
	for name, draft := range map[string]Draft{
		"compose": {
			Root: root, Name: "shop", Compose: "docker-compose.yml", Ports: Ports{Postgres: 5433, Redis: 6379},
			Apps: []DraftApp{{App: backend, Reasons: reasons}, {App: frontend}},
		},
		"sources":  {Root: root, Name: "shop", Ports: Ports{Postgres: 5432}, Apps: []DraftApp{{App: frontend}}},
		"complete": {Root: root, Name: "123", Compose: "compose.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join("testdata", "draft", name+".yaml")
			if *update {
				require.NoError(t, os.WriteFile(file, []byte(draft.Render()), 0o644))
			}
			want, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Equal(t, string(want), draft.Render(), "run: go test ./internal/host/project -update")
		})
	}
}

func TestDraft_RenderKeepsCommandsAndValues(t *testing.T) {
	root := t.TempDir()
	worker := App{
		Name: "worker", Path: root, Once: true, Entrypoint: []string{"sh", "-c"},
		Command: []string{"work -q a,b -c ${N:-5} # [x]", "a: b", "*", "5"},
		Env:     map[string]string{"KEY": "first line\nsecond line\n"},
	}
	content := Draft{Root: root, Name: "shop", Apps: []DraftApp{{App: worker}}}.Render()
	require.NoError(t, os.WriteFile(filepath.Join(root, File), []byte(content), 0o644))
	config, err := Load(root, nil, nil)
	require.NoError(t, err, content)
	require.Equal(t, []App{worker}, config.Apps)
}
