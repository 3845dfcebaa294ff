package e2e

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// NFR-SEC-004: the agent needs each of its capabilities for some fault, and reports an error
// without it. With all of them, every fault works.
func TestFaultsNeedEachCapability(t *testing.T) {
	in(t, alone, "recovery")
	const container = "/spec/template/spec/containers/0/securityContext/capabilities/add"
	var all []string
	require.NoError(t, json.Unmarshal([]byte(kubectl(t, "-n", "pawskind-agent", "get", "daemonset", "pawskind-agent", "-o",
		"jsonpath={.spec.template.spec.containers[0].securityContext.capabilities.add}")), &all))
	grant := func(capabilities []string) {
		t.Helper()
		patch, err := json.Marshal([]map[string]any{{"op": "replace", "path": container, "value": capabilities}})
		require.NoError(t, err)
		kubectl(t, "-n", "pawskind-agent", "patch", "daemonset", "pawskind-agent", "--type=json", "-p", string(patch))
		kubectl(t, "-n", "pawskind-agent", "rollout", "status", "daemonset/pawskind-agent", "--timeout=60s")
	}
	defer func() {
		grant(all)
		ok(t, "chaos", "restore")
		healthy(t, 2*time.Minute)
	}()
	fault := func(kind string) result {
		t.Helper()
		defer func() { ok(t, "chaos", "restore") }()
		return pawskind(t, "chaos", kind, "etcd/3", "--yes")
	}
	needs := map[string]string{
		"SYS_ADMIN": "partition", "NET_ADMIN": "partition", "SYS_PTRACE": "partition",
		"KILL": "crash", "DAC_OVERRIDE": "memory",
	}
	for _, capability := range all {
		kind, known := needs[capability]
		require.True(t, known, "no fault needs %s", capability)
		grant(slices.DeleteFunc(slices.Clone(all), func(c string) bool { return c == capability }))
		r := fault(kind)
		require.NotZero(t, r.code, "%s works without %s", kind, capability)
		require.Contains(t, r.all(), "ERR_CHAOS_003", "%s without %s", kind, capability)
		t.Logf("without %s: %s", capability, strings.TrimSpace(r.stderr))
	}
	grant(all)
	for _, kind := range []string{"freeze", "throttle", "memory", "partition", "crash", "fill-disk"} {
		require.Zero(t, fault(kind).code, kind)
		healthy(t, 2*time.Minute)
	}
}

func chaosActive(t *testing.T) string {
	t.Helper()
	return kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o",
		`jsonpath={.status.conditions[?(@.type=="ChaosActive")].status}`)
}

// TC-028: the documented commands inject their faults, and restore undoes them.
func TestTC028FailureSimulation(t *testing.T) {
	in(t, alone, "rights")
	run := func(target string) { mustMake(t, target, "FLAGS=--yes") }
	changes := func(field string) {
		t.Helper()
		before := statusField(t, field)
		eventually(t, 90*time.Second, "another "+field,
			func() bool { now := statusField(t, field); return now != "" && now != before })
	}
	restore := func() {
		t.Helper()
		run("local-restore-from-simulation")
		healthy(t, 2*time.Minute)
		require.Equal(t, "False", chaosActive(t))
	}
	healthy(t, 2*time.Minute)
	for _, step := range []struct{ target, field string }{
		{"local-simulate-db-leader-failure", "leader"},
		{"local-simulate-redis-master-failure", "redisMaster"},
		{"local-simulate-network-partition", ""}, // TestTC013NetworkPartition checks the new leader
	} {
		run(step.target)
		require.Equal(t, "True", chaosActive(t))
		if step.field != "" {
			changes(step.field)
		}
		require.Equal(t, 5, pawskind(t, "health").code, "health also reports members with declared faults")
		restore()
	}
}

// A fault stays active when its agent is killed, and ends after its duration.
func TestFaultsSurviveTheirAgent(t *testing.T) {
	in(t, alone, "recovery")
	ok(t, "chaos", "freeze", "etcd/3", "--yes", "--duration", "20s", "--fault-name", "still")
	require.Contains(t, onNode(t, "sh", "-c", "ps -o stat= -p $(pgrep -f 'etcd --name=etcd-3' | head -1)"), "D",
		"the process is suspended")
	kubectl(t, "-n", "pawskind-agent", "delete", "pods", "--all", "--force", "--grace-period=0")
	eventually(t, 10*time.Second, "only the frozen member is unhealthy, once there is a leader again", func() bool {
		h, code := report(t)
		var unhealthy []string
		for _, c := range h.Components {
			for _, m := range c.Members {
				if m.Health != v1alpha1.Healthy {
					unhealthy = append(unhealthy, m.Name)
				}
			}
		}
		return code == 5 && slices.Equal(unhealthy, []string{"etcd-3"})
	})
	healthy(t, 2*time.Minute)
	ok(t, "chaos", "restore")
	eventually(t, 20*time.Second, "the log tells when the fault began and ended", func() bool {
		log := ok(t, "logs", "etcd-3").stdout
		return strings.Contains(log, "pawskind: fault still begins: freeze etcd-3") &&
			strings.Contains(log, "pawskind: fault still is undone: freeze etcd-3")
	})
}

// If the kernel does not support a fault, the command reports that, and the fault does not stay
// declared.
func TestDelayNeedsNetem(t *testing.T) {
	in(t, alone)
	r := pawskind(t, "chaos", "delay", "redis/master", "--delay", "200ms", "--yes")
	if r.code == 0 { // the kernel has netem
		defer ok(t, "chaos", "restore")
		client := cache(t)
		for range 3 { // a busy machine can only make the answers later
			began := time.Now()
			require.NoError(t, client.Ping(t.Context()).Err())
			require.GreaterOrEqual(t, time.Since(began), 200*time.Millisecond)
		}
		return
	}
	require.Equal(t, 3, r.code, r.all())
	require.Contains(t, r.all(), "ERR_CHAOS_004")
	require.Contains(t, r.all(), "this kernel has no netem")
	require.Contains(t, ok(t, "chaos", "status").stdout, "No fault is declared")
}

// TC-012: etcd works with one of three members lost.
func TestTC012EtcdMemberLoss(t *testing.T) {
	in(t, alone)
	ok(t, "chaos", "freeze", "etcd/follower", "--yes", "--fault-name", "lost")
	pod := "etcd-1"
	if strings.Contains(ok(t, "chaos", "status").stdout, "etcd-1") {
		pod = "etcd-2"
	}
	inPod(t, pod, "etcdctl", "put", "/test/failover", "after_failure")
	require.Contains(t, inPod(t, pod, "etcdctl", "get", "/test/failover"), "after_failure")
	ok(t, "chaos", "restore", "lost")
	healthy(t, time.Minute)
	inPod(t, pod, "etcdctl", "del", "/test/failover")
}

// The operator itself can be frozen: the agents undo the fault without it.
func TestTheOperatorCanBeFrozen(t *testing.T) {
	in(t, alone, "recovery")
	ok(t, "chaos", "freeze", "operator", "--yes", "--duration", "15s", "--fault-name", "nobody")
	require.NotZero(t, pawskind(t, "health").code, "the operator does not answer")
	eventually(t, time.Minute, "the operator answers again", func() bool { return pawskind(t, "health").code == 0 })
	ok(t, "chaos", "restore")
	require.Contains(t, ok(t, "chaos", "status").stdout, "No fault is declared")
}
