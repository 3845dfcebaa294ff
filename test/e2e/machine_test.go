package e2e

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// SC-010: the whole stack starts where all containers together have 16 GB of memory and one core, and it survives a
// failover there.
func TestMinimumMachine_RunsTheWholeStack(t *testing.T) {
	slowest(t)
	in(t, apart)
	const memory, cluster = 16 << 30, "pawskind-e2e-small"
	files := containerLimits()
	if files.memory == "" || os.Getuid() != 0 {
		t.Skip("the containers of this engine have no common limits, or only root can set them")
	}
	limit(t, files.memory, strconv.Itoa(memory))
	limit(t, files.cpu, files.oneCore)

	run := func(args ...string) string {
		t.Helper()
		return ok(t, append(args, "--yes", "--name", cluster, "--set", "ports=auto")...).all()
	}
	defer run("reset", "--confirm", "yes-delete-all-data")
	require.Contains(t, run("up", "--timeout", "15m"), "All services healthy")
	run("drill", "leader-kill")
	content, err := os.ReadFile(files.peak)
	require.NoError(t, err)
	peak, err := strconv.Atoi(strings.TrimSpace(string(content)))
	require.NoError(t, err)
	t.Logf("all containers used %d MiB at most, with cached files", peak>>20)
}

// limits are the files with the limits that all containers share.
type limits struct{ memory, peak, cpu, oneCore string }

// containerLimits finds these files for an engine that uses cgroupfs.
func containerLimits() limits {
	const root = "/sys/fs/cgroup/"
	for _, found := range []limits{
		{"docker/memory.max", "docker/memory.peak", "docker/cpu.max", "100000 100000"},
		{
			"memory/docker/memory.limit_in_bytes", "memory/docker/memory.max_usage_in_bytes", "cpu/docker/cpu.cfs_quota_us",
			"100000",
		},
	} {
		if _, err := os.Stat(root + found.memory); err == nil {
			return limits{root + found.memory, root + found.peak, root + found.cpu, found.oneCore}
		}
	}
	return limits{}
}

// limit sets a limit until the test ends.
func limit(t *testing.T, file, value string) {
	t.Helper()
	before, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, []byte(value), 0o644))
	t.Cleanup(func() { require.NoError(t, os.WriteFile(file, before, 0o644)) })
}
