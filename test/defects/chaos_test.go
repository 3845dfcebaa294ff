package defects

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/slice"
)

// post returns the status with which the app answers, or 0 if it does not within a second.
func post(t *testing.T, path string) int {
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://localhost:8095"+path, nil)
	require.NoError(t, err)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0
	}
	_ = response.Body.Close()
	return response.StatusCode
}

func answers(t *testing.T, path string, status int) {
	t.Helper()
	require.Eventually(t, func() bool { return post(t, path) == status }, time.Minute, 100*time.Millisecond)
}

// injectsEachKind checks what the app sees of the faults of `pawskind chaos` that concern clients, and of their end.
func (p *project) injectsEachKind(t *testing.T) {
	slice.Of(t, "app-failovers")
	p.start(t, "node", "readonly")
	during := func(fault, target string, check func()) {
		answers(t, "/visits", http.StatusCreated)
		answers(t, "/orders/first", http.StatusCreated)
		p.run(t, 0, "chaos", fault, target)
		check()
		p.run(t, 0, "chaos", "restore")
	}
	sql := func(query string) string { return p.run(t, 0, "psql", "--", "-Atc", query) }
	const session = "SELECT pid FROM pg_locks WHERE locktype = 'advisory'"
	holder := sql(session)
	during("reset", "postgres/leader", func() { require.NotEqual(t, holder, sql(session)) })
	during("silence", "postgres/leader", func() {
		require.Zero(t, post(t, "/orders/hangs"))
		answers(t, "/orders/new-connection", http.StatusCreated)
	})
	during("read-only", "redis/master", func() {
		answers(t, "/visits", http.StatusServiceUnavailable)
		require.Eventually(t, func() bool {
			return strings.Contains(p.run(t, 0, "logs", "app"), "READONLY")
		}, time.Minute, time.Second)
	})
	id := uuid.NewString()
	during("lost-reply", "postgres/leader", func() {
		require.Equal(t, http.StatusServiceUnavailable, post(t, "/orders/"+id))
	})
	require.Contains(t, p.orders(t), id)
	hosts := func() string {
		out, err := kubectl("exec", "deployment/app", "--", "getent", "hosts", "db").Output()
		require.NoError(t, err)
		return strings.Fields(string(out))[0]
	}
	address := hosts()
	during("moved-name", "postgres/leader", func() {
		require.NotEqual(t, address, hosts())
		answers(t, "/orders/moved", http.StatusCreated)
	})
	require.Equal(t, address, hosts())
	during("lag", "postgres/replicas", func() {
		require.Eventually(t, func() bool {
			return post(t, "/orders/late") == http.StatusCreated &&
				sql("SELECT count(*) FROM pg_stat_replication WHERE replay_lsn < flush_lsn") == "2\n"
		}, time.Minute, 100*time.Millisecond)
	})
	p.becomesHealthy(t)
}
