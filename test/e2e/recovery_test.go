package e2e

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TC-039: the procedures of "Manual recovery" in docs/troubleshooting.md.
func TestTC039ManualRecovery(t *testing.T) {
	in(t, alone, "recovery")
	t.Run("no leader is elected", forceFailover)
	t.Run("a replica cannot follow", func(t *testing.T) {
		replica := anyReplica(t)
		ok(t, "reinit", replica, "--yes")
		healthy(t, 3*time.Minute)
	})
	t.Run("etcd has no quorum", func(t *testing.T) {
		ok(t, "chaos", "freeze", "etcd/followers", "--yes", "--fault-name", "hang")
		eventually(t, time.Minute, "etcd is without quorum", func() bool { return reasonOf(t, "EtcdReady") == "QuorumLost" })
		require.Equal(t, 5, pawskind(t, "health").code)
		// The fault simulates members that hang. Replacing their pods repairs them.
		for _, pod := range []string{"etcd-1", "etcd-2", "etcd-3"} {
			kubectl(t, "-n", "paws360", "delete", "pod", pod, "--force", "--grace-period=0")
		}
		ok(t, "chaos", "restore")
		healthy(t, 3*time.Minute)
	})
	t.Run("rows are brought back from a dump", restoreRows)
}

// forceFailover pauses Patroni, so that it elects no leader and a person must choose one.
func forceFailover(t *testing.T) {
	to := anyReplica(t)
	inPod(t, to, "patronictl", "pause", "--wait")
	defer func() { _, _ = tryKubectl(t, "-n", "paws360", "exec", to, "--", "patronictl", "resume") }()
	ok(t, "chaos", "freeze", "postgres/leader", "--yes", "--fault-name", "gone")
	defer ok(t, "chaos", "restore")
	eventually(t, 2*time.Minute, "there is no leader",
		func() bool { return reasonOf(t, "PostgresReady") == "NoLeader" && leaderNow(t) == "" })
	r := pawskind(t, "switchover", "--yes")
	require.NotZero(t, r.code, "there is no leader for a switchover")
	r = pawskind(t, "failover", "--to", to, "--yes")
	require.Equal(t, 2, r.code, r.all())
	require.Contains(t, r.all(), "--force yes-lose-data")
	ok(t, "failover", "--to", to, "--force", "yes-lose-data", "--yes")
	eventually(t, time.Minute, "the member is leader", func() bool { return leaderNow(t) == to })
	inPod(t, to, "patronictl", "resume", "--wait")
	ok(t, "chaos", "restore", "gone")
	healthy(t, 3*time.Minute)
	require.Equal(t, to, leaderNow(t))
}

// restoreRows restores a dropped table from a dump.
func restoreRows(t *testing.T) {
	leader := leaderNow(t)
	psql := func(words string) string {
		return inPod(t, leader, "sh", "-c", words)
	}
	sql := func(statement string) string {
		return psql(`psql -U postgres -d paws360 -Atc "` + statement + `"`)
	}
	sql("CREATE TABLE kept (n int); INSERT INTO kept SELECT generate_series(1, 100)")
	psql("pg_dump -U postgres -d paws360 -t kept -f /tmp/kept.sql")
	sql("DROP TABLE kept")
	psql("psql -U postgres -d paws360 -q -f /tmp/kept.sql")
	require.Equal(t, "100", sql("SELECT count(*) FROM kept"))
	sql("DROP TABLE kept")
	inPod(t, leader, "rm", "/tmp/kept.sql")
}

// TC-040: the stack recovers after the machine has slept for longer than the leader's lease.
func TestTC040SleepRecovery(t *testing.T) {
	in(t, alone, "recovery")
	before := restarts(t)
	require.NoError(t, exec.CommandContext(t.Context(), engineName, "pause", node).Run())
	slept := time.Now()
	eventually(t, time.Minute, "the machine has slept long enough",
		func() bool { return time.Since(slept) > 40*time.Second })
	ok(t, "up")
	healthy(t, time.Minute)
	require.Equal(t, before, restarts(t), "the application recovers without a restart")
	var gap string
	becomes(t, time.Minute, func() bool {
		gap = regexp.MustCompile(`(?m)^The .* until .*`).FindString(ok(t, "health").stdout)
		return !strings.Contains(gap, "still trying")
	})
	require.Regexp(t, `The stack was paused for \d+s until \S+ `+
		`Patroni was woken on patroni-1, patroni-2, patroni-3. Nothing was restarted.`, gap)
	conn := database(t)
	_, err := conn.Exec(t.Context(), "CREATE TEMP TABLE awake (n int)")
	require.NoError(t, err)
}

// restarts returns the restart counts of the application's containers, by pod.
func restarts(t *testing.T) string {
	t.Helper()
	return kubectl(t, "-n", "paws360", "get", "pods", "-l", "paws360.io/component in (backend,frontend)",
		"-o", `jsonpath={range .items[*]}{.metadata.uid} {.status.containerStatuses[*].restartCount}{"\n"}{end}`)
}

func TestPsql_WaitsForTheNextLeader(t *testing.T) {
	in(t, alone, "recovery")
	ok(t, "chaos", "freeze", "postgres/leader", "--yes")
	defer ok(t, "chaos", "restore")
	eventually(t, time.Minute, "the status names no leader", func() bool { return leaderNow(t) == "" })
	require.Equal(t, "f\n", ok(t, "psql", "--", "-Atc", "SELECT pg_is_in_recovery()").stdout)
}
