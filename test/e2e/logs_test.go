package e2e

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/cli"
)

// messages runs pawskind logs and returns its messages.
func messages(t *testing.T, args ...string) []cli.LogMessage {
	t.Helper()
	out := ok(t, append([]string{"logs", "-o", "json"}, args...)...).stdout
	var list []cli.LogMessage
	for decoder := json.NewDecoder(strings.NewReader(out)); decoder.More(); {
		var m cli.LogMessage
		require.NoError(t, decoder.Decode(&m))
		list = append(list, m)
	}
	return list
}

// searched returns the answer of VictoriaLogs to a LogsQL expression.
func searched(t *testing.T, query string) string {
	t.Helper()
	out, err := tryKubectl(t, "get", "--raw", "/api/v1/namespaces/pawskind-logs/services/http:logs:9428/proxy"+
		"/select/logsql/query?query="+url.QueryEscape(query))
	if err != nil {
		return ""
	}
	return out
}

// TC-026 and TC-033: a request can be followed through all services by its trace, and every service writes the same
// fields.
func TestTC026LogSearch(t *testing.T) {
	in(t, reads)
	const trace = "5f0c2b1e-7a34-4a53-9c1d-2f9f3a6b7c8d"
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet,
		fmt.Sprintf("http://127.0.0.1:%d/api/courses", backendPort), http.NoBody)
	require.NoError(t, err)
	request.Header.Set("X-Trace-ID", trace)
	response, err := http.DefaultClient.Do(request)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())

	eventually(t, longTimeout, "the backend has logged the request, which it does after the answer", func() bool {
		return strings.Contains(kubectl(t, "-n", "paws360", "logs", "deployment/backend"), trace)
	})
	found := messages(t, "--trace", trace)
	require.NotEmpty(t, found, "the newest lines are found at once")
	require.Equal(t, "backend", found[0].Service)
	eventually(t, longTimeout, "VictoriaLogs has the request", func() bool {
		return strings.Contains(searched(t, "trace:="+trace), trace)
	})

	all := messages(t, "--tail", "-1")
	services := map[string]bool{}
	for i, m := range all {
		services[m.Pod] = true
		require.NotEmpty(t, m.Message)
		require.False(t, i > 0 && m.Time.Before(all[i-1].Time), "sorted by time")
	}
	for _, pod := range []string{"etcd-1", "patroni-1", "redis-1", "sentinel-1"} {
		require.True(t, services[pod], "messages of %s", pod)
	}
	leader := messages(t, "patroni", "--grep", "the leader with the lock", "--tail", "1")
	require.Len(t, leader, 1)
	require.Equal(t, "postgres", leader[0].Service)
	require.Equal(t, "info", leader[0].Level)
	require.Equal(t, "primary", leader[0].Role)
	for _, m := range messages(t, "--level", "warn") {
		require.Contains(t, []string{"warn", "error", "fatal"}, m.Level)
	}
	t.Logf("a search took %s", ok(t, "logs", "--grep", "lock").took)
}

func TestLogs_FollowShowsNewLines(t *testing.T) {
	in(t, reads)
	c := exec.CommandContext(t.Context(), filepath.Join(checkout, "bin/pawskind"), "logs", "backend", "-f", "--tail", "0")
	c.Dir = home
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	defer func() {
		_ = c.Process.Kill()
		_ = c.Wait()
	}()
	lines := make(chan string, 100)
	go func() {
		for scanner := bufio.NewScanner(out); scanner.Scan(); {
			lines <- scanner.Text()
		}
	}()
	eventually(t, longTimeout, "a request appears", func() bool {
		fetch(t, backendPort, "/api/courses")
		select {
		case line := <-lines:
			return strings.Contains(line, "GET /api/courses answered 200")
		case <-time.After(time.Second):
			return false
		}
	})
}

// A container writes faster than anybody reads, and its pod is deleted at once. VictoriaLogs is killed meanwhile, and
// again while it has the last lines only in its memory. No line is lost.
func TestLogs_LoseNothing(t *testing.T) {
	in(t, adds, "workday")
	const lines = 200_000
	pod := fmt.Sprint("flood-", time.Now().Unix()) // VictoriaLogs still has the lines of an earlier run
	image := kubectl(t, "-n", "paws360", "get", "pod", "redis-1", "-o", "jsonpath={.spec.containers[0].image}")
	write := fmt.Sprintf("seq -f 'flood %%.0f of a very busy program that writes long lines all the time' %d", lines)
	// On a busy machine with cgroup v1, runc can fail to start a container: "unable to freeze".
	kubectl(t, "run", pod, "--restart=OnFailure", "--image="+image, "--command", "--", "sh", "-c", write)
	kubectl(t, "-n", "pawskind-logs", "delete", "pods", "--all", "--force", "--grace-period=0")
	eventually(t, 5*time.Minute, "the flood ends", func() bool {
		return kubectl(t, "get", "pod", pod, "-o", "jsonpath={.status.phase}") == "Succeeded"
	})
	kubectl(t, "delete", "pod", pod, "--now")
	has := func(query, want string) {
		t.Helper()
		last := ""
		if !becomes(t, 3*time.Minute, func() bool {
			last = searched(t, fmt.Sprintf(`{namespace="default",pod=%q} event:"" %s`, pod, query))
			return strings.Contains(last, want)
		}) {
			t.Log(kubectl(t, "-n", "pawskind-agent", "logs", "--selector=app.kubernetes.io/part-of=paws360", "--tail=50"))
			require.Contains(t, last, want, "the answer of VictoriaLogs to %s", query)
		}
	}
	has(fmt.Sprintf(`"flood %d"`, lines), "flood")
	onNode(t, "pkill", "-KILL", "-x", "victoria-logs")
	// There can be more, because the runtime splits the line that it is writing when kubelet rotates the log.
	has(fmt.Sprintf(`| count_uniq(_msg) as lines | filter lines:>=%d`, lines), "lines")
}
