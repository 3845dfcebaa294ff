package migrations

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/test/need"
)

// scratch starts a server without data and without passwords.
const scratch = `initdb --auth=trust --pgdata=/tmp/data >/dev/null &&
echo 'host all all all trust' >>/tmp/data/pg_hba.conf &&
exec postgres -D /tmp/data -c listen_addresses='*' -c fsync=off -c unix_socket_directories=/tmp`

// startPostgres starts a server from pawskind's own image and returns its address.
func startPostgres(t *testing.T) string {
	t.Helper()
	catalogue := images.Catalogue()
	name := images.Postgres(images.DefaultPostgres, false)
	index := slices.IndexFunc(catalogue, func(image images.Image) bool { return image.Name == name })
	ref, err := images.Ref("../..", catalogue[index])
	require.NoError(t, err)
	used, err := engine.Detect(t.Context(), os.Getenv("PAWSKIND_PROVIDER"))
	if err != nil || exec.Command(used.Kind, "image", "inspect", ref).Run() != nil {
		need.Missing(t, "run make images first")
	}
	run := func(arguments ...string) string {
		out, err := exec.Command(used.Kind, arguments...).Output()
		require.NoError(t, err, "%s %v", used.Kind, arguments)
		return strings.TrimSpace(string(out))
	}
	id := run("run", "--rm", "-d", "-p", "127.0.0.1::5432", "--entrypoint", "sh", ref, "-c", scratch)
	t.Cleanup(func() { run("rm", "-f", "-v", id) })
	address := run("port", id, "5432/tcp")
	require.Eventually(t, func() bool {
		conn, err := pgx.Connect(t.Context(), "postgres://postgres@"+address)
		return err == nil && conn.Close(t.Context()) == nil
	}, time.Minute, 100*time.Millisecond, "PostgreSQL starts")
	return address
}

// startFlyway starts Flyway with the packages of Maven's cache, and returns a function that migrates a database.
func startFlyway(t *testing.T) func(folder, url, schema string) string {
	t.Helper()
	home, err := os.UserHomeDir()
	require.NoError(t, err)
	var jars []string
	for _, pattern := range []string{
		"org/flywaydb/flyway-core/*/*.jar", "org/flywaydb/flyway-database-postgresql/*/*.jar",
		"org/postgresql/postgresql/*/*.jar", "com/fasterxml/jackson/core/*/*/*.jar",
		"com/fasterxml/jackson/data*/*/*/*.jar",
	} {
		found, err := filepath.Glob(filepath.Join(home, ".m2/repository", pattern))
		require.NoError(t, err)
		if len(found) == 0 {
			need.Missing(t, "build the sample backend first, which downloads Flyway: bin/pawskind ci --job unit")
		}
		jars = append(jars, found...)
	}
	java := exec.CommandContext(t.Context(), "java", "-cp", strings.Join(jars, ":"), "Migrate.java")
	java.Stderr = io.Discard
	in, err := java.StdinPipe()
	require.NoError(t, err)
	out, err := java.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, java.Start())
	t.Cleanup(func() { _ = in.Close(); _ = java.Wait() })
	lines := bufio.NewScanner(out)
	return func(folder, url, schema string) string {
		if schema == "" {
			schema = "-"
		}
		_, err := fmt.Fprintln(in, folder, url, schema)
		require.NoError(t, err)
		require.True(t, lines.Scan(), "Flyway ended")
		return lines.Text()
	}
}
