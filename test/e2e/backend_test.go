package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const backendPods = "paws360.io/component=backend,!paws360.io/relay"

// NFR-PERF-002: under load, an instance of the backend has four connections to PostgreSQL and two to Redis.
func TestConnectionPools_HaveTheSpecifiedSizes(t *testing.T) {
	in(t, alone)
	for _, member := range []string{"patroni-1", "patroni-2", "patroni-3"} {
		require.Equal(t, "100", psql(t, member, "SHOW max_connections"))
	}
	backend := kubectl(t, "-n", "paws360", "get", "pods", "-l", backendPods, "-o",
		"jsonpath={.items[*].status.podIP}")
	require.Len(t, strings.Fields(backend), 1, "instances of the backend")

	stop := atOnce(t, 20, func(ctx context.Context, client, n int) {
		// No answer is in the cache, so each request uses both databases.
		_, _ = ask(ctx, http.MethodGet, fmt.Sprintf("/api/courses?q=%d-%d", client, n), "", "")
	})
	defer stop()
	conn, server := database(t), cache(t)
	pools := func() (postgres, redis int) {
		require.NoError(t, conn.QueryRow(t.Context(), `SELECT count(*) FROM pg_stat_activity
			WHERE client_addr = $1::text::inet AND application_name <> 'backend-migrations'`, backend).Scan(&postgres))
		clients, err := server.ClientList(t.Context()).Result()
		require.NoError(t, err)
		for line := range strings.Lines(clients) {
			if strings.Contains(line, " addr="+backend+":") && strings.Contains(line, " sub=0 ") {
				redis++
			}
		}
		return postgres, redis
	}
	eventually(t, time.Minute, "both pools are full", func() bool {
		postgres, redis := pools()
		return postgres == 4 && redis == 2
	})
	for range 20 {
		postgres, redis := pools()
		require.LessOrEqual(t, postgres, 4)
		require.LessOrEqual(t, redis, 2)
	}
}

// NFR-PERF-003: a session is in Redis for 24 hours, and the next instance of the backend knows it.
func TestSession_OutlivesTheBackend(t *testing.T) {
	in(t, alone, "restarts")
	user, session := signIn(t)
	ok(t, "restart", "backend", "--yes")
	response := send(t, http.MethodGet, "/api/session", session, "")
	require.Equal(t, http.StatusOK, response.status, response.body)
	require.Contains(t, response.body, user)
	requireTimeToLive(t, "session:"+user, 24*time.Hour)

	require.Equal(t, http.StatusNoContent, send(t, http.MethodDelete, "/api/session", session, "").status)
	require.Equal(t, http.StatusUnauthorized, send(t, http.MethodGet, "/api/session", session, "").status)
}

// NFR-PERF-003: answers are cached for five minutes, or until the backend or another program changes the data.
func TestCachedAnswers_FollowTheData(t *testing.T) {
	in(t, alone)
	const search = "/api/courses?q=CSC-101"
	source := func(path string) string { return send(t, http.MethodGet, path, "", "").header.Get("X-Cache") }
	cached := func() {
		t.Helper()
		eventually(t, 30*time.Second, "the answer is cached", func() bool { return source(search) == "HIT" })
	}
	cached()
	requireTimeToLive(t, "api:cache:courses:*", 5*time.Minute)

	var courses []struct{ ID, Enrolled int }
	before := send(t, http.MethodGet, search, "", "")
	require.NoError(t, json.Unmarshal([]byte(before.body), &courses), before.body)
	enrolments := fmt.Sprintf("/api/courses/%d/enrolments", courses[0].ID)
	student := fmt.Sprintf(`{"student":"Student %d"}`, time.Now().UnixNano())
	enrolled := send(t, http.MethodPost, enrolments, "", student)
	require.Equal(t, http.StatusCreated, enrolled.status, enrolled.body)
	defer func() { send(t, http.MethodDelete, enrolled.header.Get("Location"), "", "") }()
	after := send(t, http.MethodGet, search, "", "")
	require.Equal(t, "MISS", after.header.Get("X-Cache"), "the backend has changed the data")
	require.Contains(t, after.body, fmt.Sprintf(`"enrolled":%d`, courses[0].Enrolled+1))
	require.Equal(t, "HIT", source("/api/courses"), "the change has written the new list through to the cache")

	cached()
	title := fmt.Sprintf("Programming %d", time.Now().UnixNano())
	var old string
	conn := database(t)
	require.NoError(t, conn.QueryRow(t.Context(), "SELECT title FROM courses WHERE code = 'CSC-101'").Scan(&old))
	rename := func(title string) {
		_, err := conn.Exec(t.Context(), "UPDATE courses SET title = $1 WHERE code = 'CSC-101'", title)
		require.NoError(t, err)
		require.NoError(t, cache(t).Publish(t.Context(), "api:changed", "courses").Err())
	}
	defer rename(old)
	rename(title)
	eventually(t, 5*time.Second, "the event has cleared the cache", func() bool {
		return strings.Contains(send(t, http.MethodGet, search, "", "").body, title)
	})
}

// The startup probe lists the courses, and can do so before the migration that inserts them.
func TestCachedAnswers_FollowAMigration(t *testing.T) {
	in(t, alone, "pipeline")
	conn := database(t)
	execute := func(statements string) {
		_, err := conn.Exec(t.Context(), statements)
		require.NoError(t, err)
	}
	execute("TRUNCATE courses RESTART IDENTITY CASCADE; DELETE FROM flyway_schema_history WHERE version = '2'")
	execute("BEGIN; LOCK courses IN SHARE MODE")
	kubectl(t, "-n", "paws360", "delete", "pod", "-l", backendPods)
	redis := cache(t)
	eventually(t, longTimeout, "the backend has subscribed, which also clears the cache", func() bool {
		return redis.PubSubNumSub(t.Context(), "api:changed").Val()["api:changed"] == 1
	})
	pod := kubectl(t, "-n", "paws360", "get", "pods", "-l", backendPods, "-o", "jsonpath={.items[0].metadata.name}")
	eventually(t, longTimeout, "it lists no courses while the migration waits", func() bool {
		list, _ := tryKubectl(t, "get", "--raw", "/api/v1/namespaces/paws360/pods/"+pod+":8080/proxy/api/courses")
		return list == "[]"
	})
	execute("COMMIT")
	healthy(t, longTimeout)
	require.Contains(t, send(t, http.MethodGet, "/api/courses", "", "").body, "CSC-101")
}

// NFR-PERF-003: a user who sends too many requests in a minute has to wait for the next one. Others do not.
func TestRateLimit_IsForEachUser(t *testing.T) {
	in(t, alone)
	user, session := signIn(t)
	refusals := make(chan answer, 1)
	stop := atOnce(t, 8, func(ctx context.Context, _, _ int) {
		a, err := ask(ctx, http.MethodGet, "/api/courses", session, "")
		if err == nil && a.status == http.StatusTooManyRequests {
			select {
			case refusals <- a:
			default:
			}
		}
	})
	defer stop()
	select {
	case refused := <-refusals:
		require.Regexp(t, `^([1-9]|[1-5]\d|60)$`, refused.header.Get("Retry-After"))
		require.Contains(t, refused.body, "requests in a minute")
	case <-time.After(2 * time.Minute):
		require.Fail(t, "no request was refused")
	}
	stop()
	_, other := signIn(t)
	require.Equal(t, http.StatusOK, send(t, http.MethodGet, "/api/courses", other, "").status)
	require.Equal(t, http.StatusOK, send(t, http.MethodGet, "/api/courses", "", "").status)
	requireTimeToLive(t, "ratelimit:"+user+":*", time.Hour)
}

// answer is a response of the backend.
type answer struct {
	status int
	header http.Header
	body   string
}

// ask sends a request to the backend, with the cookie of a session if there is one.
func ask(ctx context.Context, method, path, session, body string) (answer, error) {
	request, err := http.NewRequestWithContext(ctx, method,
		fmt.Sprintf("http://127.0.0.1:%d%s", backendPort, path), strings.NewReader(body))
	if err != nil {
		return answer{}, err
	}
	request.Header.Set("Content-Type", "application/json")
	if session != "" {
		request.Header.Set("Cookie", session)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return answer{}, err
	}
	defer func() { _ = response.Body.Close() }()
	content, err := io.ReadAll(response.Body)
	return answer{response.StatusCode, response.Header, string(content)}, err
}

// send sends a request to the backend and requires a response.
func send(t *testing.T, method, path, session, body string) answer {
	t.Helper()
	a, err := ask(t.Context(), method, path, session, body)
	require.NoError(t, err)
	return a
}

// signIn starts a session of a new user, and returns its cookie.
func signIn(t *testing.T) (user, session string) {
	t.Helper()
	user = fmt.Sprintf("student-%d", time.Now().UnixNano())
	a := send(t, http.MethodPost, "/api/session", "", fmt.Sprintf(`{"user":%q}`, user))
	require.Equal(t, http.StatusOK, a.status, a.body)
	session, _, _ = strings.Cut(a.header.Get("Set-Cookie"), ";")
	return user, session
}

// atOnce starts clients that call a function again and again, with the numbers of the client and of the call.
func atOnce(t *testing.T, clients int, call func(ctx context.Context, client, n int)) (stop func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	for client := range clients {
		running.Go(func() {
			for n := 0; ctx.Err() == nil; n++ {
				call(ctx, client, n)
			}
		})
	}
	return func() {
		cancel()
		running.Wait()
	}
}

// requireTimeToLive checks the newest of the keys that match a pattern.
func requireTimeToLive(t *testing.T, pattern string, want time.Duration) {
	t.Helper()
	client := cache(t)
	keys, err := client.Keys(t.Context(), pattern).Result()
	require.NoError(t, err)
	var longest time.Duration
	for _, key := range keys {
		left, err := client.TTL(t.Context(), key).Result()
		require.NoError(t, err)
		longest = max(longest, left)
	}
	require.LessOrEqual(t, longest, want, pattern)
	require.Greater(t, longest, want*9/10, pattern)
}
