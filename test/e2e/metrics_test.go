package e2e

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/metrics"
)

// NFR-OBS-003: all services have metrics, and each ready chart shows something.
func TestMetrics_OfAllServices(t *testing.T) {
	in(t, alone, "rights")
	ok(t, "up", "--with", "metrics")
	get := func(_ context.Context, path string, parameters map[string]string) (io.ReadCloser, error) {
		query := url.Values{}
		for name, value := range parameters {
			query.Set(name, value)
		}
		text := kubectl(t, "get", "--raw",
			"/api/v1/namespaces/paws360/services/http:pawskind-metrics:8428/proxy/"+path+"?"+query.Encode())
		return io.NopCloser(strings.NewReader(text)), nil
	}
	kubectl(t, "-n", "paws360", "rollout", "status", "deployment/pawskind-metrics", "--timeout=2m")
	const others = 30 // more than the backend's pool
	for range others {
		database(t)
	}
	atLeast := map[string]float64{"PostgreSQL: connections": others} // also those of another user than the apps'
	charts := metrics.Charts()
	defer func() {
		if len(charts) > 0 {
			t.Logf("without values: %v", charts)
		}
	}()
	eventually(t, 2*time.Minute, "each chart has values", func() bool {
		// The backend has answers to earlier questions in its cache.
		response, err := http.Get(fmt.Sprintf("http://127.0.0.1:%d/?q=%d", frontendPort, time.Now().UnixNano()))
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
		ok(t, "etcdctl", "--", "put", "/app/metrics", "written") // on a quiet stack nobody writes to etcd
		now := time.Now()
		charts = slices.DeleteFunc(charts, func(chart metrics.Chart) bool {
			lines, err := metrics.Read(t.Context(), get, chart,
				metrics.Period{Start: now.Add(-time.Minute), End: now, Step: 5 * time.Second})
			require.NoError(t, err, chart.Title)
			return slices.ContainsFunc(lines, func(line metrics.Line) bool {
				return slices.ContainsFunc(line.Values, func(value *float64) bool {
					return value != nil && *value >= atLeast[chart.Title]
				})
			})
		})
		return len(charts) == 0
	})
	ok(t, "etcdctl", "--", "del", "/app/metrics")

	unread := func() []string {
		names, err := metrics.Unread(t.Context(), get)
		require.NoError(t, err)
		return names
	}
	require.Empty(t, unread())
	ok(t, "chaos", "freeze", "redis/2", "--yes")
	eventually(t, time.Minute, "a frozen member is named",
		func() bool { return slices.Equal([]string{"redis-2"}, unread()) })
	ok(t, "chaos", "restore")
	eventually(t, time.Minute, "every member is read again", func() bool { return len(unread()) == 0 })

	pod := func() string {
		return kubectl(t, "-n", "paws360", "get", "pods", "-l", "app.kubernetes.io/name=pawskind-metrics",
			"-o", "jsonpath={.items[*].metadata.uid}")
	}
	before := pod()
	ok(t, "secrets", "rotate", naming.KeyRedisPassword, "--yes")
	eventually(t, time.Minute, "the collector is replaced", func() bool {
		now := pod()
		return now != "" && !strings.Contains(now, before)
	})
	kubectl(t, "-n", "paws360", "rollout", "status", "deployment/pawskind-metrics", "--timeout=2m")
	eventually(t, time.Minute, "it reads every member with the new password", func() bool { return len(unread()) == 0 })
}
