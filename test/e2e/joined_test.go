package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/test/built"
)

// joined is a Compose project whose client needs the database. Its first argument is an image with psql, and the second
// one describes the database.
const joined = `
services:
  client:
    image: %[1]s
    pull_policy: never
    depends_on:
      db: {condition: service_healthy}
      cache: {condition: service_started}
      first: {condition: service_completed_successfully}
    environment: {DB_URL: "postgresql://shop:secret@db/shop"}
    entrypoint: [bash, -c]
    command:
    - echo >/dev/tcp/cache/6379 && psql "$$DB_URL" --tuples-only --command "INSERT INTO t VALUES (42) RETURNING n"
  first:
    image: %[1]s
    pull_policy: never
    depends_on: {db: {condition: service_healthy}}
    entrypoint: [psql, "postgresql://shop:secret@db/shop", --command, "CREATE TABLE IF NOT EXISTS t (n int)"]
  %[2]s
`

// The apps stay in Docker Compose, and use the highly available databases: without a change of the Compose file, and
// with provider services.
func TestDockerCompose_UsesTheDatabases(t *testing.T) {
	in(t, apart, "projects")
	folder := filepath.Join(home, "joined")
	require.NoError(t, os.MkdirAll(folder, 0o755))
	program, compose := filepath.Join(checkout, "bin/pawskind"), filepath.Join(folder, "docker-compose")
	env := []string{"CGO_ENABLED=0", "GOFLAGS=-buildvcs=false " + os.Getenv("GOFLAGS")}
	compiled := command(t, filepath.Join(checkout, "hack/clients"), env,
		"go", "build", "-o", compose, "github.com/docker/compose/v5/cmd")
	require.Zero(t, compiled.code, compiled.all())
	write := func(name, content string) {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600))
	}
	run := func(name string, args ...string) string {
		t.Helper()
		r := command(t, folder, []string{"PATH=" + filepath.Dir(program) + ":" + os.Getenv("PATH")}, name, args...)
		require.Zero(t, r.code, r.all())
		return r.all()
	}
	e, client := built.Image(t, images.Postgres(images.DefaultPostgres, false))

	write("pawskind.yaml", "name: pawskind-e2e-joined\ncompose: compose.yaml\nports: {postgres: 15535, redis: 16482}\n")
	write("compose.yaml", fmt.Sprintf(joined, client, `db:
    image: postgres:17
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}
    healthcheck: {test: [CMD, pg_isready]}
  cache: {image: redis}`))
	defer run(program, "reset", "--confirm", "yes-delete-all-data")
	require.Contains(t, run(program, "up", "--databases-only"),
		"docker compose -f compose.yaml -f .local/databases.yaml up")
	defer run(compose, "down")
	require.Regexp(t, `client-1 +\| +42`, run(compose, "-f", "compose.yaml", "-f", ".local/databases.yaml", "up"))
	// Apps of other projects come from kind's network.
	const ping = `exec 3<>/dev/tcp/$0/6379 && echo PING >&3 && head -n 1 <&3; true`
	require.NotContains(t, run(engineName, "run", "--rm", "--network=kind", "--entrypoint=bash", client, "-c", ping,
		addressInKind(t, "pawskind-e2e-joined-databases")), "PONG")
	require.Contains(t, run(engineName, "run", "--rm", "--network=joined_default", "--entrypoint=bash", client, "-c",
		ping, "cache"), "PONG")
	run(program, "drill", "leader-kill", "--yes")

	// A database of Docker Compose has the same name, so that clients would write to either.
	run(engineName, "run", "--detach", "--name=pawskind-e2e-other", "--network=joined_default", "--network-alias=db",
		"--entrypoint=sleep", client, "600")
	defer func() { _ = e.Remove(context.WithoutCancel(t.Context()), "pawskind-e2e-other") }()
	healthy := func() bool {
		return command(t, folder, nil, program, "health").code == 0
	}
	eventually(t, time.Minute, "health reports the other database", func() bool { return !healthy() })
	refused := command(t, folder, nil, program, "up")
	require.NotZero(t, refused.code)
	require.Contains(t, refused.all(), "db is also the name of the container pawskind-e2e-other")
	require.NoError(t, e.Remove(t.Context(), "pawskind-e2e-other"))
	eventually(t, 2*time.Minute, "the databases are reachable again", healthy)

	write("compose.yaml", fmt.Sprintf(joined, client, `db:
    provider: {type: pawskind, options: {user: shop, password: secret}}
  cache:
    provider: {type: pawskind, options: {type: redis}}`))
	other := command(t, folder, []string{"PATH=" + filepath.Dir(program) + ":" + os.Getenv("PATH")},
		compose, "--project-name=test", "up")
	require.Contains(t, other.all(), "has the data of the Compose project joined")
	run(compose, "--project-name=test", "down")
	require.NotContains(t, run(program, "status"), "does not exist", "the cluster is not that project's")
	run(compose, "stop")
	require.Contains(t, run(program, "status"), "stopped")
	require.Regexp(t, `client-1 +\| +42`, run(compose, "up"), "the provider starts it again")
}
