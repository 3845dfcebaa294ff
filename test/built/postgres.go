package built

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
)

// The timeout ends the server of a test that was killed.
const postgresScript = `initdb --no-sync --auth=trust --pgdata=/tmp/data &&
echo 'host all all all trust' >>/tmp/data/pg_hba.conf &&
exec timeout 1h postgres -D /tmp/data -c listen_addresses='*' -c fsync=off -c unix_socket_directories=/tmp`

// Postgres starts an empty server and returns its address. The user postgres needs no password.
func Postgres(t testing.TB) string {
	t.Helper()
	e, image := Image(t, images.Postgres(images.DefaultPostgres, false))
	run := func(arguments ...string) string {
		out, err := e.Output(t.Context(), arguments...)
		require.NoError(t, err)
		return strings.TrimSpace(string(out))
	}
	id := run("run", "--detach", "--rm", "--publish=127.0.0.1::5432", "--entrypoint=sh", image, "-c", postgresScript)
	t.Cleanup(func() { require.NoError(t, e.Remove(context.Background(), id)) })
	address := run("port", id, "5432/tcp")
	require.Eventually(t, func() bool {
		conn, err := pgx.Connect(t.Context(), "postgres://postgres@"+address)
		return err == nil && conn.Close(t.Context()) == nil
	}, 2*time.Minute, 100*time.Millisecond, "PostgreSQL starts")
	return address
}
