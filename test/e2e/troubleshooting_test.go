package e2e

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images/nodeimage"
)

// These tests cause symptoms of docs/troubleshooting.md on the running stack, and apply the documented fixes.

// signalProgram sends a signal to all processes of a program in a pod.
const signalProgram = `for process in /proc/[0-9]*; do
	[ "$(cat "$process/comm")" = "$2" ] && tr _ - <"$process/cgroup" | grep -q "$1" && kill -s "$3" "${process#/proc/}"
done 2>/dev/null
true`

// hang stops a program in a pod until the returned function is called, or until the pod is replaced.
func hang(t *testing.T, pod, program string) (resume func()) {
	t.Helper()
	uid := podIDs(t)[pod]
	require.NotEmpty(t, uid, pod)
	onNode(t, "sh", "-c", signalProgram, "sh", uid, program, "STOP")
	return func() { onNode(t, "sh", "-c", signalProgram, "sh", uid, program, "CONT") }
}

// requireHealthProblem requires that 'pawskind health' fails with an error code.
func requireHealthProblem(t *testing.T, code string) {
	t.Helper()
	r := pawskind(t, "health")
	require.Equal(t, 5, r.code, r.all())
	require.Contains(t, r.all(), code)
}

// PostgreSQL has no leader without etcd, and recovers by itself once the members of etcd are restarted.
func TestTroubleshooting_RestartOfHungEtcdMembers(t *testing.T) {
	in(t, alone, "recovery")
	defer hang(t, "etcd-2", "etcd")()
	defer hang(t, "etcd-3", "etcd")()
	eventually(t, time.Minute, "etcd has no quorum",
		func() bool { return reasonOf(t, "EtcdReady") == v1alpha1.ReasonQuorumLost })
	requireHealthProblem(t, "ERR_ETCD_001")
	eventually(t, time.Minute, "the PostgreSQL leader steps down",
		func() bool { return reasonOf(t, "PostgresReady") == v1alpha1.ReasonNoLeader })
	ok(t, "restart", "etcd-3", "--yes")
	ok(t, "restart", "etcd-2", "--yes")
	healthy(t, 2*time.Minute)
}

// Commits wait while no standby answers, and end once one of them is restarted.
func TestTroubleshooting_RestartOfAHungStandby(t *testing.T) {
	in(t, alone, "recovery")
	leader := leaderNow(t)
	standbys := slices.DeleteFunc([]string{"patroni-1", "patroni-2", "patroni-3"},
		func(name string) bool { return name == leader })
	conn := database(t)
	defer hang(t, standbys[0], "postgres")()
	resume := hang(t, standbys[1], "postgres")
	defer resume()
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute)
	defer cancel()
	committed := make(chan error, 1)
	go func() {
		_, err := conn.Exec(ctx, "CREATE TABLE committed (n int)")
		committed <- err
	}()
	eventually(t, time.Minute, "no standby answers",
		func() bool { return reasonOf(t, "PostgresReady") == v1alpha1.ReasonNoSynchronousStandby })
	require.Empty(t, committed, "the commit waits")
	ok(t, "restart", standbys[0], "--yes")
	require.NoError(t, <-committed)
	resume()
	healthy(t, 2*time.Minute)
	_, err := database(t).Exec(t.Context(), "DROP TABLE committed")
	require.NoError(t, err)
}

// The process that replays WAL hangs. Patroni would resume a replay that is only paused.
func TestTroubleshooting_RestartOfALaggingReplica(t *testing.T) {
	in(t, alone, "recovery")
	replica := anyReplica(t)
	replay := func(signal string) []string {
		return []string{"-n", "paws360", "exec", replica, "--", "pkill", signal, "-f", "startup recovering"}
	}
	kubectl(t, replay("-STOP")...)
	defer func() { _, _ = tryKubectl(t, replay("-CONT")...) }()
	psql(t, leaderNow(t), "SELECT pg_logical_emit_message(false, 'test', 'not replayed')")
	eventually(t, time.Minute, replica+" lags behind",
		func() bool { return reasonOf(t, "PostgresReady") == v1alpha1.ReasonReplicationLag })
	requireHealthProblem(t, "ERR_PATRONI_002")
	ok(t, "restart", replica, "--yes")
	healthy(t, 2*time.Minute)
}

func TestTroubleshooting_RestartOfAHungSentinel(t *testing.T) {
	in(t, alone, "recovery")
	defer hang(t, "sentinel-2", "redis-sentinel")()
	resume := hang(t, "sentinel-3", "redis-sentinel")
	defer resume()
	eventually(t, time.Minute, "too few Sentinels agree", func() bool {
		return slices.Contains([]string{v1alpha1.ReasonQuorumLost, v1alpha1.ReasonNoMaster}, reasonOf(t, "RedisReady"))
	})
	requireHealthProblem(t, "ERR_REDIS_001")
	ok(t, "restart", "sentinel-2", "--yes")
	eventually(t, time.Minute, "two Sentinels agree", func() bool {
		return !strings.Contains(pawskind(t, "health").all(), "ERR_REDIS_001")
	})
	resume()
	healthy(t, time.Minute)
}

// A fault stays if its agent hangs. A new agent undoes it.
func TestTroubleshooting_RestartOfAHungAgent(t *testing.T) {
	in(t, alone, "recovery")
	ok(t, "chaos", "freeze", "etcd/3", "--yes", "--fault-name", "stays")
	onNode(t, "pkill", "-STOP", "-x", "agent")
	defer onNode(t, "pkill", "-CONT", "-x", "agent")
	r := pawskind(t, "chaos", "restore")
	require.NotZero(t, r.code)
	require.Contains(t, r.all(), "ERR_CHAOS_003")
	require.Equal(t, 5, pawskind(t, "health").code, "etcd-3 is still frozen")
	kubectl(t, "-n", "pawskind-agent", "delete", "pods", "--all")
	healthy(t, time.Minute)
}

// The command is the one of 'make local-start'.
func TestTroubleshooting_StartOfAMissingOperator(t *testing.T) {
	in(t, alone, "recovery")
	scale := func(replicas string) {
		kubectl(t, "-n", "pawskind-system", "scale", "deployment/pawskind-manager", "--replicas="+replicas)
	}
	scale("0")
	defer scale("1")
	eventually(t, time.Minute, "the operator does not answer",
		func() bool { return strings.Contains(pawskind(t, "health").all(), "ERR_OPERATOR_001") })
	ok(t, "up", "--yes")
	healthy(t, time.Minute)
}

// On a machine without CAP_SYS_RESOURCE, the runtime that 'make host' installs starts privileged containers.
func TestTroubleshooting_PrivilegedContainersWithoutSysResource(t *testing.T) {
	in(t, reads, "recovery")
	if engineName != "docker" || !nodeimage.DetectHost(&engine.Engine{}).NoSysResource {
		t.Skip("needs a Docker without CAP_SYS_RESOURCE")
	}
	image := command(t, home, nil, engineName, "inspect", "--format", "{{.Config.Image}}", node)
	require.Zero(t, image.code, image.all())
	run := func(options ...string) result {
		words := append([]string{"run", "--rm", "--privileged", "--network=none", "--entrypoint=true"}, options...)
		return command(t, home, nil, engineName, append(words, strings.TrimSpace(image.stdout))...)
	}
	r := run("--runtime=runc")
	require.NotZero(t, r.code)
	require.Regexp(t, "unable to apply caps|operation not permitted", r.all())
	r = run()
	require.Zero(t, r.code, r.all())
}
