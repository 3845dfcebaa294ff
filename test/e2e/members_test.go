package e2e

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// A node runs only pods whose requests fit. With 40m more for the agent, the scenario scale once found no room on the
// smallest machine.
func TestFiveMembersOfEachComponentFitOnTwoCPUs(t *testing.T) {
	in(t, reads)
	var list corev1.PodList
	require.NoError(t, json.Unmarshal([]byte(kubectl(t, "get", "pods", "-A", "-o", "json")), &list))
	// Two more members, and the new pod of an app beside its old one.
	more := map[string]int64{"etcd": 2, "postgres": 2, "redis": 2, "sentinel": 2, "backend": 1}
	var requested int64
	for _, pod := range list.Items {
		if pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodSucceeded {
			continue
		}
		component := pod.Labels[naming.LabelComponent]
		for _, c := range pod.Spec.Containers {
			requested += c.Resources.Requests.Cpu().MilliValue() * (1 + more[component])
		}
		delete(more, component)
	}
	require.Empty(t, more)
	require.LessOrEqual(t, requested, int64(2000))
}

// Pods without a CPU request get almost no CPU time when a failover uses all cores. Without one for
// kube-proxy, Services switched to the new leader seconds late.
func TestEveryPodRequestsCPU(t *testing.T) {
	in(t, reads)
	out := kubectl(t, "get", "pods", "-A", "-o",
		`jsonpath={range .items[*]}{.status.qosClass}{" "}{.metadata.namespace}{"/"}{.metadata.name}{"\n"}{end}`)
	require.Contains(t, out, "kube-system/kube-proxy")
	for pod := range strings.Lines(out) {
		if !strings.Contains(pod, "local-path-storage/") { // creates volumes; no failover waits for it
			require.NotContains(t, pod, string(corev1.PodQOSBestEffort))
		}
	}
}

// TC-002: three etcd members have one leader and about the same revision.
func TestTC002EtcdClusterFormation(t *testing.T) {
	in(t, reads)
	var members []struct {
		Status struct {
			Header struct {
				MemberID uint64 `json:"member_id"`
				Revision int64  `json:"revision"`
			} `json:"header"`
			Leader uint64 `json:"leader"`
		} `json:"Status"`
	}
	const endpoints = "https://etcd-1.etcd.paws360.svc:2379," +
		"https://etcd-2.etcd.paws360.svc:2379,https://etcd-3.etcd.paws360.svc:2379"
	out := inPod(t, "etcd-1",
		"env", "ETCDCTL_ENDPOINTS="+endpoints, "etcdctl", "endpoint", "status", "--write-out=json",
		"--dial-timeout=1m", "--command-timeout=1m")
	require.NoError(t, json.Unmarshal([]byte(out), &members))
	require.Len(t, members, 3)
	leaders := map[uint64]bool{}
	ids := map[uint64]bool{}
	for _, m := range members {
		leaders[m.Status.Leader], ids[m.Status.Header.MemberID] = true, true
		require.InDelta(t, members[0].Status.Header.Revision, m.Status.Header.Revision, 50)
	}
	require.Len(t, leaders, 1, "all follow one leader")
	require.Len(t, ids, 3, "three different member IDs")
}

// TC-003: PostgreSQL has one writable leader and two read-only replicas.
func TestTC003PatroniClusterInitialization(t *testing.T) {
	in(t, reads)
	var cluster struct {
		Members []struct {
			Name, Role, State string
			Lag               int64
		}
	}
	eventually(t, longTimeout, "both standbys have published that they stream", func() bool {
		out := inPod(t, "patroni-1", "sh", "-c", `curl -sf --cacert "$CA_FILE" https://localhost:8008/cluster`)
		return json.Unmarshal([]byte(out), &cluster) == nil && strings.Count(out, `"streaming"`) == 2
	})
	roles := map[string]int{}
	for _, m := range cluster.Members {
		roles[m.Role]++
		want := "streaming"
		if m.Role == "leader" {
			want = "running"
		}
		require.Equal(t, want, m.State, m.Name)
		require.Less(t, m.Lag, int64(1<<20), "%s is in sync with the leader", m.Name)
	}
	require.Equal(t, 1, roles["leader"])
	require.Equal(t, 3, len(cluster.Members))

	conn := database(t)
	var recovering bool
	require.NoError(t, conn.QueryRow(t.Context(), "SELECT pg_is_in_recovery()").Scan(&recovering))
	require.False(t, recovering)
	var synchronous int
	require.NoError(t, conn.QueryRow(t.Context(),
		"SELECT count(*) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')").Scan(&synchronous))
	require.GreaterOrEqual(t, synchronous, 1, "a standby acknowledges every commit")
}

// Patroni's start script sets these variables, to limit the DNS queries of PostgreSQL.
func TestPostgres_LimitsDNSQueries(t *testing.T) {
	in(t, reads)
	out := inPod(t, "patroni-1", "sh", "-c", `tr '\0' '\n' </proc/$(head -n 1 "$PGDATA/postmaster.pid")/environ`)
	require.Subset(t, strings.Split(out, "\n"), []string{"LOCALDOMAIN=cluster.local", "RES_OPTIONS=no-aaaa"})
}

// TC-004: three Sentinels agree on one Redis master with two replicas.
func TestTC004SentinelConfiguration(t *testing.T) {
	in(t, alone)
	h, _ := report(t)
	require.NotEmpty(t, h.RedisMaster)
	for _, c := range h.Components {
		if c.Name == "redis" || c.Name == "sentinel" {
			require.Equal(t, v1alpha1.Healthy, c.Health, c.Summary)
			require.Len(t, c.Members, 3)
		}
	}
	info, err := cache(t).Info(t.Context(), "replication").Result()
	require.NoError(t, err)
	require.Contains(t, info, "role:master")
	require.Contains(t, info, "connected_slaves:2")
}

// TC-005: both apps answer on the host's ports, and requests reach PostgreSQL and Redis.
func TestTC005ApplicationServices(t *testing.T) {
	in(t, reads)
	body := fetch(t, backendPort, "/actuator/health")
	var answer struct {
		Status     string
		Components map[string]struct{ Status string }
	}
	require.NoError(t, json.Unmarshal([]byte(body), &answer))
	require.Equal(t, "UP", answer.Status)
	require.Equal(t, "UP", answer.Components["db"].Status)
	require.Equal(t, "UP", answer.Components["redis"].Status)
	require.Contains(t, fetch(t, frontendPort, "/"), "<html")
	require.Contains(t, fetch(t, backendPort, "/api/courses"), "[")
}

// NFR-PERF-001: every container has the limits of the addendum.
func TestContainers_HaveTheSpecifiedLimits(t *testing.T) {
	in(t, reads)
	limits := map[string]string{
		"etcd": "500m 512Mi", "postgres": "1 1Gi", "redis": "250m 256Mi", "sentinel": "100m 128Mi",
		"backend": "1 2Gi", "frontend": "500m 512Mi",
	}
	found := map[string]string{}
	for line := range strings.Lines(kubectl(t, "-n", "paws360", "get", "pods", "-o", `jsonpath={range .items[*]}`+
		`{.metadata.labels.paws360\.io/component} {.spec.containers[0].resources.limits.cpu} `+
		`{.spec.containers[0].resources.limits.memory}{"\n"}{end}`)) {
		component, limit, _ := strings.Cut(strings.TrimSpace(line), " ")
		if limits[component] != "" {
			require.Equal(t, limits[component], limit, component)
			found[component] = limit
		}
	}
	require.Equal(t, limits, found)
}

// TC-035: the kernel enforces the memory limit of every container, and kills a process that exceeds
// it.
func TestTC035MemoryLimitsAreEnforced(t *testing.T) {
	in(t, alone)
	for line := range strings.Lines(kubectl(t, "-n", "paws360", "get", "pods", "-o",
		`jsonpath={range .items[*]}{range .spec.containers[*]}{@.name} {@.resources.limits.memory}{"\n"}{end}{end}`)) {
		fields := strings.Fields(line)
		require.Len(t, fields, 2, "%q has no limit", line)
	}
	limit := func(pod string) string {
		return inPod(t, pod, "sh", "-c",
			"cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null || true")
	}
	declared := resource.MustParse(
		kubectl(t, "-n", "paws360", "get", "pod", "sentinel-3", "-o",
			"jsonpath={.spec.containers[0].resources.limits.memory}"),
	)
	require.Equal(t, fmt.Sprint(declared.Value()), limit("sentinel-3"))
	out, err := tryKubectl(t, "-n", "paws360", "exec", "sentinel-3", "-c", "sentinel", "--", "sh", "-c",
		"head -c 1G /dev/zero | tail >/dev/null")
	require.Error(t, err, "the process could use a gigabyte: %s", out)
	require.Contains(t, out, "137", "the kernel kills it")
	healthy(t, time.Minute)
}
