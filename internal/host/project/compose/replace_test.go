package compose

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

// appsOf returns the services that are apps, and the stack.
func appsOf(t *testing.T, files map[string]string) ([]string, project.Stack) {
	t.Helper()
	stack, err := Read(t.Context(), write(t, files), "compose.yaml", Databases{})
	require.NoError(t, err)
	var names []string
	for _, a := range stack.Apps {
		names = append(names, a.Name)
	}
	return names, stack
}

func TestRead_TakesOnlyServersForDatabases(t *testing.T) {
	apps, stack := appsOf(t, map[string]string{"compose.yaml": `services:
  worker: {image: app, command: celery -A proj worker -b redis://redis-server:6379/0}
  wait: {image: alpine, command: sh -c "nc -z redis-server 6379"}
  permissions:
    image: alpine
    command: chown -R 999:999 /var/lib/postgresql/data
    volumes: ["pg:/var/lib/postgresql/data"]
  redis-server: {image: "redis:7"}
  db: {image: "postgres:17", volumes: ["pg:/var/lib/postgresql/data"]}
volumes: {pg: {}}
`})
	require.Equal(t, []string{"worker", "wait", "permissions"}, apps)
	require.Equal(t, []string{"db"}, stack.Postgres.Aliases)
	require.Equal(t, []string{"redis-server"}, stack.Redis.Aliases)
	require.Empty(t, stack.Notes)
}

func TestRead_TakesLoginsAndSettingsFromDockerfiles(t *testing.T) {
	_, stack := appsOf(t, map[string]string{
		"compose.yaml":     "services:\n  db: {build: db}\n  cache: {build: cache}\n",
		"db/Dockerfile":    "FROM postgres:16\nENV POSTGRES_USER=docker POSTGRES_PASSWORD=secret\nENV POSTGRES_DB=shop\n",
		"cache/Dockerfile": "FROM redis:7\nCOPY redis.conf /etc/redis.conf\nCMD [\"redis-server\", \"/etc/redis.conf\"]\n",
		"cache/redis.conf": "maxmemory-policy allkeys-lru\n",
	})
	require.Equal(t, []string{"docker", "secret", "shop"},
		[]string{stack.Postgres.User, stack.Postgres.Password, stack.Postgres.Name})
	require.False(t, stack.Postgres.Trust)
	require.Equal(t, "allkeys-lru", stack.Redis.Parameters["maxmemory-policy"])
}

func TestRead_KeepsDatabasesThatNeedMore(t *testing.T) {
	apps, stack := appsOf(t, map[string]string{
		"compose.yaml": `services:
  moved: {image: "postgres:17", command: "-p 5433"}
  cache: {image: "redis:7", command: redis-server --port 6380}
  imported: {image: "postgres:17", volumes: ["./init:/docker-entrypoint-initdb.d", "./data:/data"]}
`,
		"init/1.sql": "copy t from '/data/t.csv'", "data/t.csv": "1",
	})
	require.Equal(t, []string{"moved", "cache", "imported"}, apps)
	var notes []string
	for _, n := range stack.Notes {
		notes = append(notes, n.Text)
	}
	require.Equal(t, []string{
		"moved runs from its own image, not highly available: it listens on port 5433",
		"cache runs from its own image, not highly available: it listens on port 6380",
		"imported runs from its own image, not highly available: its init scripts read /data",
	}, notes)
}

func TestRead_FindsTheServerInAScript(t *testing.T) {
	apps, stack := appsOf(t, map[string]string{"compose.yaml": `services:
  db:
    image: postgres:17
    command: >-
      sh -c "mkdir -p /logs && chown -R postgres /logs && exec docker-entrypoint.sh postgres -c max_connections=200"
  cache: {image: "redis:7", command: redis-server /etc/redis.conf, volumes: ["./redis.conf:/etc/redis.conf"]}
`, "redis.conf": "port 6380\n"})
	require.Equal(t, []string{"cache"}, apps, "it listens on another port")
	require.Equal(t, map[string]string{"max_connections": "200"}, stack.Postgres.Parameters)
}

func TestRead_TakesPostgresOptionsAsWritten(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"compose.yaml": `services:
  db:
    image: pgvector/pgvector:0.8.0-pg16
    command: [
      "postgres", "-c", "search_path=app, public", "-c", "TimeZone=Europe/Berlin", "-N", "300", "--work-mem=8MB", "-x"]
`})
	require.Equal(t, "16", stack.Postgres.Version)
	require.Equal(t, map[string]string{
		"search_path": "app, public", "timezone": "Europe/Berlin", "max_connections": "300", "work_mem": "8MB",
	}, stack.Postgres.Parameters)
	require.Equal(t, "These options of db are not applied: -x", stack.Notes[0].Text)
}

func TestRead_SaysWhichSettingsItCouldNotRead(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"compose.yaml": `services:
  cache: {image: "redis:7", command: redis-server /etc/redis.conf}
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD_FILE: /keys/password}
    volumes: ["./keys:/keys"]
`})
	require.Len(t, stack.Notes, 3)
	require.Equal(t, "/etc/redis.conf of cache cannot be read, so its settings are not applied", stack.Notes[0].Text)
	require.Equal(t, "keys/password of db cannot be read", stack.Notes[1].Text)
}

func TestRead_PrefersTheDatabaseOfTheProjectsOwnApp(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"Dockerfile": "FROM python:3.13", "compose.yaml": `services:
  login-db: {image: "postgres:17"}
  login: {image: keycloak, depends_on: [login-db]}
  cache: {image: "redis:7"}
  broker: {image: "redis:7"}
  db: {image: "postgres:17"}
  web: {build: ., depends_on: [db], environment: {BROKER: "redis://broker:6379"}}
`})
	require.Equal(t, []string{"db", "broker"}, []string{stack.Postgres.Service, stack.Redis.Service})
	require.Contains(t, textOf(stack.Notes), "To swap them: databases: {login-db: ha, db: image}")
}

func TestRead_NamesServersThatOnlyResembleRedis(t *testing.T) {
	for image, product := range map[string]string{
		"eqalpha/keydb": "KeyDB", "docker.dragonflydb.io/dragonflydb/dragonfly:v1": "Dragonfly",
		"ghcr.io/microsoft/garnet": "Garnet",
	} {
		stack := withDatabase(t, "image: "+image, nil)
		require.Nil(t, stack.Redis, image)
		require.Contains(t, textOf(stack.Notes), "not highly available: it is "+product)
	}
	require.NotNil(t, withDatabase(t, "image: valkey/valkey-bundle:8", nil).Redis)
}
