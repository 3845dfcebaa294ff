package e2e

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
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

// underRequests runs a function while a client uses the backend, and returns the errors of its requests. The backend
// answers most of them from its cache.
func underRequests(t *testing.T, run func()) (failures []string) {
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
	require.Greater(t, requests, 50)
	return failures
}

// underWrites runs a function while a client writes to PostgreSQL, and requires that no acknowledged write is lost.
// It returns the first error of each outage.
func underWrites(t *testing.T, run func()) (outages []string) {
	t.Helper()
	conn, url := database(t), databaseURL(t)+"?connect_timeout=5"
	_, err := conn.Exec(t.Context(), "DROP TABLE IF EXISTS written; CREATE TABLE written (n int)")
	require.NoError(t, err)
	writing, stop := context.WithCancel(t.Context())
	defer stop()
	var running sync.WaitGroup
	var acknowledged []int
	running.Go(func() {
		for n := 0; writing.Err() == nil; n++ {
			time.Sleep(100 * time.Millisecond)
			if conn.IsClosed() {
				next, err := pgx.Connect(writing, url)
				if err != nil {
					continue
				}
				conn = next
			}
			_, err := conn.Exec(writing, "INSERT INTO written VALUES ($1)", n)
			if err == nil {
				acknowledged = append(acknowledged, n)
				continue
			}
			if writing.Err() == nil && slices.Contains(acknowledged, n-1) {
				outages = append(outages, err.Error())
			}
			_ = conn.Close(writing)
		}
		_ = conn.Close(writing)
	})
	run()
	stop()
	running.Wait()
	var kept int
	row := database(t).QueryRow(t.Context(), "SELECT count(*) FROM written WHERE n = ANY($1)", acknowledged)
	require.NoError(t, row.Scan(&kept))
	require.Equal(t, len(acknowledged), kept)
	require.Greater(t, kept, 50)
	return outages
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
