package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// differences returns the facts that differ from staging and matter.
func differences(t *testing.T) map[string]parity.Finding {
	t.Helper()
	var r cli.DiffResult
	require.NoError(t, json.Unmarshal([]byte(ok(t, "diff", "staging", "-o", "json").stdout), &r))
	found := map[string]parity.Finding{}
	for _, f := range r.Findings {
		if f.Accepted == "" {
			found[f.Fact] = f
		}
	}
	return found
}

func drifted(t *testing.T) string {
	t.Helper()
	return kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360",
		"-o", `jsonpath={.status.conditions[?(@.type=="Drifted")].status}`)
}

// TC-009: an environment equals its own description. Settings that are changed by hand are found by name, also by the
// operator, and --fix takes over the target's values.
func TestTC009EnvironmentComparison(t *testing.T) {
	in(t, alone, "workday")
	config := filepath.Join(home, "pawskind.yaml")
	before, err := os.ReadFile(config)
	require.NoError(t, err)
	defer func() { // the later tests have their own settings
		require.NoError(t, os.WriteFile(config, before, 0o644))
		require.NoError(t, os.Remove(filepath.Join(home, parity.LockFile)))
		ok(t, "up")
		require.Equal(t, "Unknown", drifted(t), "no target is named")
	}()
	ok(t, "parity", "lock", "--name", "staging")
	require.Contains(t, ok(t, "diff", "staging", "--follow").stdout, "0 critical, 0 warning, 0 info")
	eventually(t, 30*time.Second, "the operator finds no difference", func() bool { return drifted(t) == "False" })

	changed := map[string]string{
		"statement_timeout": "45s", "lock_timeout": "7s", "work_mem": "9MB", "random_page_cost": "1.1", "jit": "off",
		"deadlock_timeout": "3s", "idle_in_transaction_session_timeout": "8s",
		"default_transaction_isolation": "serializable",
	}
	leader := kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o", "jsonpath={.status.leader}")
	statements := []string{"psql", "-qU", "postgres", "-h", "/run/postgresql"}
	for name, value := range changed {
		statements = append(statements, "-c", "ALTER SYSTEM SET "+name+" = '"+value+"'")
	}
	inPod(t, leader, append(statements, "-c", "SELECT pg_reload_conf()")...)
	inPod(t, "redis-2", "member", "redis", "cli", "-e", "config", "set", "timeout", "99", "maxclients", "500")
	eventually(t, 30*time.Second, "the operator finds the changes", func() bool { return drifted(t) == "True" })
	found := differences(t)
	for name := range changed {
		require.Contains(t, found, "postgres.setting."+name)
		require.Contains(t, found["postgres.setting."+name].Here.Value, leader)
	}
	require.Contains(t, found, "redis.setting.timeout")
	require.Contains(t, found, "redis.setting.maxclients")
	inPod(t, leader, "psql", "-qU", "postgres", "-h", "/run/postgresql", "-c", "ALTER SYSTEM RESET ALL",
		"-c", "SELECT pg_reload_conf()")
	inPod(t, "redis-2", "member", "redis", "cli", "-e", "config", "set", "timeout", "0", "maxclients", "10000")
	eventually(t, 30*time.Second, "the operator sees the end", func() bool { return drifted(t) == "False" })

	lock, err := os.ReadFile(filepath.Join(home, parity.LockFile))
	require.NoError(t, err)
	other := strings.Replace(string(lock), "postgres.setting.work_mem: 4MB", "postgres.setting.work_mem: 12MB", 1)
	other = strings.Replace(other, `patroni.ttl: "30"`, `patroni.ttl: "40"`, 1)
	require.NoError(t, os.WriteFile(filepath.Join(home, parity.LockFile), []byte(other), 0o644))
	require.Len(t, differences(t), 2)
	require.Equal(t, 1, pawskind(t, "diff", "staging", "--fail-on", "critical").code)
	require.Contains(t, ok(t, "diff", "staging", "--fix", "--yes").stdout, "0 critical, 0 warning, 0 info")
	require.Equal(t, "12MB", inPod(t, leader, "psql", "-AtU", "postgres", "-h", "/run/postgresql", "-c", "SHOW work_mem"))
}

// FR-014: the semantic mode compares what drills have measured, here and in the target's description.
func TestDiff_ComparesTheResultsOfDrills(t *testing.T) {
	in(t, alone, "data")
	ok(t, "drill", "switchover", "--runs", "4", "--yes")
	ok(t, "diff", "lock", "--name", "staging")
	file := filepath.Join(home, parity.LockFile)
	defer func() { require.NoError(t, os.Remove(file)) }()
	compare := func(mode string) result {
		return pawskind(t, "diff", "staging", "--mode", mode, "--fail-on", "critical")
	}
	r := compare("semantic")
	require.Zero(t, r.code, r.all())

	lock, err := os.ReadFile(file)
	require.NoError(t, err)
	nothingLost := regexp.MustCompile(`(switchover/lostWrites:)(\s+- 0){4,}`)
	require.Regexp(t, nothingLost, string(lock))
	require.NoError(t, os.WriteFile(file, nothingLost.ReplaceAll(lock, []byte("$1 [7, 9, 8, 12]")), 0o644))
	r = compare("semantic")
	require.Equal(t, 1, r.code, r.all())
	require.Contains(t, r.stdout, "behaviour.switchover/lostWrites")
	for _, mode := range []string{"structural", "runtime"} {
		r = compare(mode)
		require.Contains(t, r.stdout, "0 critical", mode)
		require.NotContains(t, r.stdout, "behaviour.", mode)
	}
}
