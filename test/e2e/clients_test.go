package e2e

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/devloop"
)

// fetch returns a page from a port of the host.
func fetch(t *testing.T, port int, path string) string {
	t.Helper()
	client := &http.Client{Timeout: longTimeout}
	response, err := client.Get(fmt.Sprintf("http://127.0.0.1:%d%s", port, path))
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.Equal(t, http.StatusOK, response.StatusCode, "%s: %s", path, body)
	return string(body)
}

// underRequests runs a function while a client uses the backend, and requires that no request fails.
func underRequests(t *testing.T, run func()) {
	t.Helper()
	visitor := &devloop.Visitor{
		URL: fmt.Sprintf("http://127.0.0.1:%d/api/courses", backendPort), Pause: 100 * time.Millisecond,
	}
	visiting, stop := context.WithCancel(t.Context())
	defer stop()
	var running sync.WaitGroup
	running.Go(func() { visitor.Run(visiting) })
	run()
	stop()
	running.Wait()
	requests, failures := visitor.Failures()
	require.Empty(t, failures, "of %d requests", requests)
	require.Greater(t, requests, 50)
}

// psql runs a statement as superuser on a member.
func psql(t *testing.T, member, statement string) string {
	t.Helper()
	out, err := tryPsql(t, member, statement)
	require.NoError(t, err, "%s: %s: %s", member, statement, out)
	return out
}

func tryPsql(t *testing.T, member, statement string) (string, error) {
	t.Helper()
	return tryKubectl(t, "-n", "paws360", "exec", member, "--",
		"psql", "-AtU", "postgres", "-h", "/run/postgresql", "-c", statement)
}

// secret returns a value from the project's secrets file.
func secret(t *testing.T, key string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(home, ".local/secrets.env"))
	require.NoError(t, err)
	for _, line := range strings.Split(string(content), "\n") {
		if value, found := strings.CutPrefix(line, key+"="); found {
			return value
		}
	}
	t.Fatalf("secrets.env has no %s", key)
	return ""
}

func databaseURL(t *testing.T) string {
	t.Helper()
	return fmt.Sprintf("postgres://postgres:%s@127.0.0.1:%d/paws360", secret(t, "POSTGRES_PASSWORD"), postgresPort)
}

// database connects to the PostgreSQL leader through the host's port, like a developer's tools. It tries once: a
// command must not report success before the port works.
func database(t *testing.T) *pgx.Conn {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	conn, err := pgx.Connect(ctx, databaseURL(t))
	require.NoError(t, err)
	t.Cleanup(func() { _ = conn.Close(context.Background()) })
	return conn
}

// cache connects to the Redis master through the host's port.
func cache(t *testing.T) *redis.Client {
	t.Helper()
	client := redis.NewClient(
		&redis.Options{
			Addr:     fmt.Sprintf("127.0.0.1:%d", redisPort),
			Username: "paws360",
			Password: secret(t, "REDIS_PASSWORD"), ReadTimeout: 30 * time.Second,
		},
	)
	t.Cleanup(func() { _ = client.Close() })
	return client
}
