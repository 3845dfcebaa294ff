package compose

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// notesOf returns the notes on a Compose file, one a line.
func notesOf(t *testing.T, file string) string {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte(file), 0o600))
	stack, err := Read(t.Context(), folder, "compose.yaml", Databases{})
	require.NoError(t, err)
	var notes []string
	for _, note := range stack.Notes {
		notes = append(notes, note.Text)
	}
	return strings.Join(notes, "\n")
}

func TestNotes_SayWhatNobodyCanReach(t *testing.T) {
	const file = `services:
  web: {image: shop, networks: [proxy]PORTS}
  db: {image: "postgres:17", ports: ["5432:5432"]}
networks: {proxy: {external: true}}
`
	require.Contains(t, notesOf(t, strings.Replace(file, "PORTS", "", 1)),
		"No application publishes a port, and the network proxy")
	require.NotContains(t, notesOf(t, strings.Replace(file, "PORTS", `, ports: ["80:80"]`, 1)), "publishes a port")
	require.Empty(t, notesOf(t, `services: {cache: {image: "redis:7", ports: ["6390:6379"], networks: [shared]}}
networks: {shared: {external: true}}`), "there is no application")
}

func TestNotes_SayWhatAProxyWithoutTheSocketMeans(t *testing.T) {
	const socket = "/var/run/docker.sock:/var/run/docker.sock"
	const web = "web: {image: shop, labels: ['traefik.http.routers.web.rule=Host(`shop`)']}"
	require.Contains(t, notesOf(t, "services: {proxy: {image: 'traefik:v3', volumes: ['"+socket+"']}, "+web+"}"),
		"no routes in labels")
	require.NotContains(t, notesOf(t, "services: {ui: {image: 'portainer', volumes: ['"+socket+"']}, "+web+"}"), "labels")
}

func TestCreateRemedy_FindsTheExample(t *testing.T) {
	for example, file := range map[string]string{
		".env.example": ".env", "settings-sample.env": "settings.env", ".env.dist": ".env", "env.template": "env",
	} {
		folder := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(folder, example), nil, 0o600))
		require.Contains(t, createRemedy(filepath.Join(folder, file)), "Copy "+example+" to "+file)
	}
}

func TestDatabase_SortsAsItsImage(t *testing.T) {
	for service, want := range map[string]string{
		`{image: "postgres:17"}`:            "en_US.UTF-8",
		`{image: "pgvector/pgvector:pg17"}`: "en_US.UTF-8",
		`{image: "postgres:17-alpine"}`:     "",
		`{image: "postgres:17", environment: {POSTGRES_INITDB_ARGS: "--locale=C -k"}}`:    "",
		`{image: "postgres:17-alpine", environment: {LANG: "de_DE.utf8"}}`:                "",
		`{image: "postgres:17", environment: {LANG: "de_DE.utf8"}}`:                       "en_US.UTF-8",
		`{image: "postgres:17", environment: {POSTGRES_INITDB_ARGS: "--locale C.UTF-8"}}`: "",
	} {
		folder := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), []byte("services: {db: "+service+"}"), 0o600))
		stack, err := Read(t.Context(), folder, "compose.yaml", Databases{})
		require.NoError(t, err)
		require.Equal(t, want, stack.Postgres.Locale, service)
	}
	require.Contains(t, notesOf(t, `services: {db: {image: "postgres:17", environment: {LANG: "de_DE.utf8"}}}`),
		"db sorts texts by en_US.UTF-8 in the environment, not by de_DE.utf8")
}

// Spring Session ends an app that may not set this.
func TestRedis_HasTheEventsOfSpringSession(t *testing.T) {
	folder := t.TempDir()
	for name, text := range map[string]string{
		"compose.yaml": "services: {api: {build: ., ports: ['8080:8080']}, cache: {image: 'redis:7'}}",
		"Dockerfile":   "FROM eclipse-temurin:21",
		"build.gradle": "implementation 'org.springframework.session:spring-session-data-redis'",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600))
	}
	stack, err := Read(t.Context(), folder, "compose.yaml", Databases{})
	require.NoError(t, err)
	require.Equal(t, "Egx", stack.Redis.Parameters["notify-keyspace-events"])
}

func TestNotes_CallOnlyTheLargeFileTooLarge(t *testing.T) {
	notes := notesOf(t, `services: {web: {image: web, configs: [large, small]}}
configs: {small: {content: x}, large: {content: `+strings.Repeat("x", maxBytes+1)+"}}")
	require.Contains(t, notes, "/large is not mounted")
	require.NotContains(t, notes, "/small")
}
