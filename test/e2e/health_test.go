package e2e

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/command/status"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// TC-027: the state of each database, for people and as JSON.
func TestTC027Inspection(t *testing.T) {
	in(t, reads)
	inspect := func(service string, into any) {
		require.NoError(t, json.Unmarshal([]byte(ok(t, "inspect", service, "-o", "json").stdout), into))
		t.Log(ok(t, "inspect", service).stdout)
	}
	var keys etcd.Inspection
	inspect("etcd", &keys)
	require.Len(t, keys.Members, 3)
	require.True(t, slices.ContainsFunc(keys.Members, func(m etcd.InspectedMember) bool { return m.Role == "leader" }))
	require.Positive(t, keys.Revision)
	require.True(t,
		slices.ContainsFunc(keys.Prefixes, func(p etcd.Prefix) bool { return p.Prefix == "/service/paws360/" }))

	var data patroni.Inspection
	inspect("postgres", &data)
	require.Len(t, data.Members, 3)
	require.Len(t, data.Slots, 2)
	require.NotEmpty(t, data.Databases)
	require.Positive(t, data.Connections)

	var entries redis.Inspection
	inspect("redis", &entries)
	require.Len(t, entries.Servers, 3)
	require.Len(t, entries.Sentinels, 3)

	var backend app.Inspection
	inspect("backend", &backend)
	require.Contains(t, backend.Pods[0].Readiness, `"database":{"status":"UP"`)

	eventually(t, longTimeout, "kubelet has measured all pods", func() bool {
		var use status.Usage
		require.NoError(t, json.Unmarshal([]byte(ok(t, "top", "-o", "json").stdout), &use))
		return len(use.Nodes[0].Pods) >= 14
	})
	t.Log(ok(t, "top").stdout)
}

// NFR-OBS-004: apps and the manager answer their probes with the same fields.
func TestHealthEndpoints(t *testing.T) {
	in(t, reads)
	manager := kubectl(t, "-n", "pawskind-system", "get", "pods", "-o", "jsonpath={.items[0].metadata.name}")
	for name, get := range map[string]func(path string) string{
		"backend":  func(path string) string { return fetch(t, backendPort, path) },
		"frontend": func(path string) string { return fetch(t, frontendPort, path) },
		"manager": func(path string) string {
			return kubectl(t, "get", "--raw", "/api/v1/namespaces/pawskind-system/pods/"+manager+":8081/proxy"+path)
		},
	} {
		for _, path := range []string{"/health/live", "/health/ready"} {
			var body struct {
				Status, Service, Version string
				Uptime                   *int64 `json:"uptime_seconds"`
				Timestamp                time.Time
				Dependencies             map[string]struct{ Status string }
			}
			require.NoError(t, json.Unmarshal([]byte(get(path)), &body), "%s %s", name, path)
			require.Equal(t, "UP", body.Status)
			require.Equal(t, name, body.Service)
			require.NotEmpty(t, body.Version)
			require.NotNil(t, body.Uptime)
			require.False(t, body.Timestamp.IsZero())
			require.Equal(t, path == "/health/ready", len(body.Dependencies) > 0, "%s %s", name, path)
		}
	}
}

func TestSupport_HasNoSecrets(t *testing.T) {
	in(t, reads)
	file := filepath.Join(t.TempDir(), "support.tar.gz")
	ok(t, "support", "--file", file)
	content, err := exec.Command("tar", "-xzOf", file).Output()
	require.NoError(t, err)
	require.Contains(t, string(content), "leads PostgreSQL")
	for _, key := range []string{"POSTGRES_PASSWORD", "REDIS_PASSWORD", "JWT_SECRET", "ETCD_ROOT_PASSWORD"} {
		require.NotContains(t, string(content), secret(t, key))
	}
}

// TC-007: one command checks every member.
func TestTC007HealthOfEveryMember(t *testing.T) {
	in(t, alone)
	r := ok(t, "health", "--verbose")
	measured(t, "health", r.took.Seconds())
	for _, member := range []string{"etcd-1", "etcd-2", "etcd-3", "patroni-1", "patroni-2", "patroni-3",
		"redis-1", "redis-2", "redis-3", "sentinel-1", "sentinel-2", "sentinel-3", "backend", "frontend"} {
		require.Contains(t, r.stdout, member)
	}
	require.Contains(t, r.stdout, "HEALTHY")
}

// TC-008: health names a frozen member, and all others stay healthy.
func TestTC008FrozenMemberIsFound(t *testing.T) {
	in(t, alone)
	onNode(t, "pkill", "-STOP", "-f", "etcd --name=etcd-3")
	resumed := false
	resume := func() {
		if !resumed {
			onNode(t, "pkill", "-CONT", "-f", "etcd --name=etcd-3")
			resumed = true
		}
	}
	defer resume()
	h, code := report(t)
	require.Equal(t, 5, code)
	for _, c := range h.Components {
		for _, m := range c.Members {
			if m.Name == "etcd-3" {
				require.NotEqual(t, v1alpha1.Healthy, m.Health)
				require.NotEmpty(t, m.Message)
			} else {
				require.Equal(t, v1alpha1.Healthy, m.Health, "%s: %s", m.Name, m.Message)
			}
		}
	}
	r := pawskind(t, "health", "--verbose", "--no-symbols")
	require.Equal(t, 5, r.code)
	require.Contains(t, r.stdout, "etcd-3")
	require.Contains(t, r.stdout, "UNHEALTHY")
	resume()
	healthy(t, time.Minute)
}
