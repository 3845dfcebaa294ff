package compose

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func readText(t *testing.T, text string, databases Databases) project.Stack {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte(text), 0o600))
	stack, err := Read(t.Context(), folder, "compose.yaml", databases)
	require.NoError(t, err)
	return stack
}

func TestRead_OnlyDatabasesIfTheAppsStay(t *testing.T) {
	stack := readText(t, `
services:
  api: {image: api, depends_on: [db], networks: [back]}
  db:
    image: postgres:16
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}
    networks: {back: {aliases: [database]}}
  search: {image: opensearch, ports: ["9200:9200"]}
networks:
  back: {driver: bridge, internal: true}
`, Databases{Joined: "other"})
	require.Empty(t, stack.Apps)
	require.Nil(t, stack.Redis)
	require.Equal(t, []string{"db", "database"}, stack.Postgres.Aliases)
	require.Equal(t, "shop", stack.Postgres.User)
	require.Equal(t, []string{"db"}, stack.Replaced)
	require.Equal(t, map[string][]int{"api": nil, "search": {9200}}, stack.Staying)
	require.Equal(t, []project.Network{{Key: "back", Name: "other_back"}}, stack.Networks, "it has settings")
}

func TestRead_ProviderServicesAreDatabases(t *testing.T) {
	const text = `
services:
  api: {image: api, depends_on: [db, sessions]}
  db: {provider: {type: pawskind, options: {version: "16", user: shop, password: secret}}}
  reports: {provider: {type: pawskind, options: {user: reports, password: other}}}
  sessions: {provider: {type: pawskind, options: {type: redis}}}
  other: {provider: {type: model}}
`
	stack := readText(t, text, Databases{Joined: "shop"})
	require.Equal(t, []string{"db", "reports"}, stack.Postgres.Aliases)
	require.Equal(t, "16", stack.Postgres.Version)
	require.Equal(t, []project.Login{{Service: "reports", User: "reports", Password: "other", Name: "reports"}},
		stack.Postgres.Others)
	require.Equal(t, []string{"sessions"}, stack.Redis.Aliases)
	require.Equal(t, []project.Network{{Key: "default", Name: "shop_default", Plain: true}}, stack.Networks)

	inCluster := readText(t, text, Databases{})
	require.Len(t, inCluster.Apps, 1)
	require.Equal(t, []string{"postgres", "redis"}, inCluster.Apps[0].DependsOn)
}

func TestRead_FindsTheNetworkOfAProviderThatNobodyDependsOn(t *testing.T) {
	stack := readText(t, `
services:
  api: {image: api, networks: [back]}
  db: {provider: {type: pawskind}}
networks: {back: }
`, Databases{Joined: "shop"})
	require.Equal(t, []project.Network{{Key: "back", Name: "shop_back", Plain: true}}, stack.Networks)
}

// COMPOSE_FILE can name the file that pawskind has written. The databases are those of the project's own file.
func TestRead_LeavesOutTheFileThatReplacesTheDatabases(t *testing.T) {
	folder := t.TempDir()
	for name, text := range map[string]string{
		".env": "COMPOSE_FILE=compose.yaml:databases.yaml\n",
		"compose.yaml": "services: {db: {image: postgres, " +
			"environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}}}\n",
		"databases.yaml": OverrideHeader + "\nservices: {db: !override {provider: {type: pawskind}}}\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600))
	}
	stack, err := Read(t.Context(), folder, "compose.yaml", Databases{Joined: "shop"})
	require.NoError(t, err)
	require.Equal(t, []string{"db"}, stack.Replaced)
	require.Equal(t, "shop", stack.Postgres.User)
}

func TestOwnVariables_AreThoseOfDependentServices(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte(`
services:
  api: {image: api, depends_on: [db], environment: {DB_URL: "jdbc:postgresql://db/shop", LOG: debug}}
  other: {image: other, environment: {DB_USER: me}}
  db: {provider: {type: pawskind}}
`), 0o600))
	loaded, err := Load(t.Context(), folder, "compose.yaml", project.ComposeOptions{})
	require.NoError(t, err)
	require.Equal(t, []string{"URL"}, loaded.OwnVariables("db", "DB_"))
}
