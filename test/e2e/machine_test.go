package e2e

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// smallEngine limits each container that the engine starts. The limit is a quota: with cgroup v1, the kubelet does not
// start in a cpuset that lacks a core of the machine.
const smallEngine = `if [ "$1" = run ]; then shift; set -- run --cpus=1 --memory=16g "$@"; fi`

// SC-010: the whole stack starts on a node with 16 GB of memory and one core, and it survives a failover there.
func TestMinimumMachine_RunsTheWholeStack(t *testing.T) {
	in(t, apart, "machine")
	const cluster = clusterName + "-small"
	env := []string{pathWithEngine(t, smallEngine)}
	run := func(args ...string) string {
		t.Helper()
		r := command(t, home, env, filepath.Join(checkout, "bin/pawskind"),
			append([]string{"--yes", "--name", cluster, "--set", "ports=auto"}, args...)...)
		require.Zero(t, r.code, r.all())
		return r.all()
	}
	defer run("reset", "--confirm", "yes-delete-all-data")
	require.Contains(t, run("up", "--timeout", "15m"), "All services healthy")
	usage := command(t, home, nil, engineName, "exec", cluster+"-control-plane",
		"sh", "-c", "cat /sys/fs/cgroup/cpu.stat || cat /sys/fs/cgroup/cpu/cpu.stat")
	require.Regexp(t, `nr_throttled [1-9]`, usage.stdout, "the limit has slowed the node")
	run("drill", "leader-kill")
}
