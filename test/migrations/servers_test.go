package migrations

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/test/built"
)

// scratch starts a server without data and without passwords.
const scratch = `initdb --auth=trust --pgdata=/tmp/data >/dev/null &&
echo 'host all all all trust' >>/tmp/data/pg_hba.conf &&
exec postgres -D /tmp/data -c listen_addresses='*' -c fsync=off -c unix_socket_directories=/tmp`

// startPostgres starts a server from pawskind's own image and returns its address.
func startPostgres(t *testing.T) string {
	t.Helper()
	used, ref := built.Image(t, images.Postgres(images.DefaultPostgres, false))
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

// startFlyway starts the Flyway of the sample backend, and returns a function that migrates a database.
func startFlyway(t *testing.T) func(folder, url, schema string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "classpath")
	resolved, err := exec.CommandContext(t.Context(), "mvn", "-B", "-q", "-f", "../apps/backend/pom.xml",
		"dependency:build-classpath", "-Dmdep.outputFile="+file,
		"-DincludeGroupIds=org.flywaydb,org.postgresql,com.fasterxml.jackson").CombinedOutput()
	require.NoError(t, err, "%s", resolved)
	jars, err := os.ReadFile(file)
	require.NoError(t, err)
	java := exec.CommandContext(t.Context(), "java", "-cp", string(jars), "Migrate.java")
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
