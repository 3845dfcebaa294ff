package clients

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/test/built"
)

// startPostgres returns the URL of a server with the drill's tables.
func startPostgres(t *testing.T) string {
	t.Helper()
	e, image := built.Image(t, images.Postgres(images.DefaultPostgres, false))
	out, err := e.Output(t.Context(), "run", "--detach", "--rm", "--publish=127.0.0.1::5432", "--tmpfs=/tmp:mode=1777",
		image, "sh", "-c", `initdb -N -D /tmp/data -U drill && echo 'host all all all trust' >>/tmp/data/pg_hba.conf &&
			exec timeout 10m postgres -F -D /tmp/data -k /tmp -h '*'`)
	require.NoError(t, err)
	id := strings.TrimSpace(string(out))
	t.Cleanup(func() { _ = e.Remove(context.Background(), id) })
	out, err = e.Output(t.Context(), "port", id, "5432")
	require.NoError(t, err)
	url := "postgres://drill@" + strings.TrimSpace(string(out)) + "/postgres?sslmode=disable"
	var conn *pgx.Conn
	require.Eventually(t, func() bool {
		conn, err = pgx.Connect(t.Context(), url)
		return err == nil
	}, 2*time.Minute, 100*time.Millisecond)
	_, err = conn.Exec(t.Context(), postgresSetup)
	require.NoError(t, err)
	require.NoError(t, conn.Close(t.Context()))
	return url
}

// post_auth_delay makes each login take longer than the timeout of one attempt.
func TestPostgresClients_ReachAServerWithSlowLogins(t *testing.T) {
	url := startPostgres(t)
	succeeds := func(name string, timeout time.Duration, attempt func(context.Context) bool) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Eventually(t, func() bool {
				ctx, cancel := context.WithTimeout(t.Context(), timeout)
				defer cancel()
				return attempt(ctx)
			}, time.Minute, sampleInterval)
		})
	}
	writer := &postgresClient{url: url + "&post_auth_delay=2", name: "writer"}
	succeeds("writer", operationTimeout, func(ctx context.Context) bool {
		_, err := writer.write(ctx, 1)
		return err == nil
	})
	probe := &postgresProbe{lease: &lease{}, url: func() string { return url + "&post_auth_delay=1" }}
	succeeds("probe", sampleTimeout, func(ctx context.Context) bool { return probe.probe(ctx).Writable })
}
