package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/stack/drill"
	"github.com/paws360/pawskind/test/slice"
)

// runDrill runs a scenario and returns its result. It checks that no write to PostgreSQL and etcd
// was lost.
func runDrill(t *testing.T, scenario string) drill.Result {
	t.Helper()
	reports := t.TempDir()
	r := pawskind(t, "drill", scenario, "--yes", "-o", "json", "--reports", reports)
	require.Zero(t, r.code, "%s:\n%s", scenario, r.all())
	var result drill.Result
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &result))
	pages, err := filepath.Glob(filepath.Join(reports, "*.html"))
	require.NoError(t, err)
	require.Len(t, pages, 1)
	page, err := os.ReadFile(pages[0])
	require.NoError(t, err)
	keep(t, scenario+".html", page)
	longest := 0.0
	for _, gap := range result.WriteGap {
		longest = max(longest, gap.Max)
	}
	measured(t, "write gap", longest)
	for _, run := range result.Runs {
		for _, tally := range run.Judgement.Tallies {
			if tally.System != drill.App {
				require.NotZero(t, tally.Acknowledged, "%s over %s", tally.System, tally.Route)
			}
			if tally.System == drill.Postgres || tally.System == drill.Etcd {
				require.Zero(t, tally.Lost, "%s over %s: %v", tally.System, tally.Route, tally.LostExamples)
			}
		}
		if run.System != drill.Redis { // a Redis master pauses writes during a handover, which samples do not show
			require.Zero(t, run.Judgement.Overlap, "only one member accepted writes at a time")
		}
	}
	return result
}

// TC-010: PostgreSQL fails over without data loss.
func TestTC010PatroniLeaderFailover(t *testing.T) {
	in(t, alone)
	result := runDrill(t, "leader-freeze")
	require.Equal(t, drill.Passed, result.Verdict)
	require.GreaterOrEqual(t, len(result.Runs[0].Judgement.Leaders), 2, "the leadership changed hands")
}

// A force-deleted pod is killed after 2 s. Usually it has released its lock by then, and another member takes it.
// Otherwise it restarts, still has its lock, and leads again.
func TestKilledLeader_LosesNoWrite(t *testing.T) {
	in(t, alone)
	killed, before := leaderNow(t), podIDs(t)
	result := runDrill(t, "leader-kill")
	require.Equal(t, drill.Passed, result.Verdict)
	require.NotEqual(t, before[killed], podIDs(t)[killed], "the leader's pod was replaced")
	judgement := result.Runs[0].Judgement
	if judgement.Leaders[len(judgement.Leaders)-1] != killed {
		return
	}
	for _, phase := range judgement.Phases {
		require.False(t, phase.Name == drill.LeaseExpiry && phase.End >= 0,
			"no other member took the lock that %s released", killed)
	}
}

// TC-011: the Sentinels find a dead master and promote a replica. Replication is asynchronous, so the drill counts
// the lost writes.
func TestTC011RedisSentinelPromotion(t *testing.T) {
	in(t, alone)
	dead := statusField(t, "redisMaster")
	result := runDrill(t, "redis-freeze")
	require.NotContains(t, []string{"", dead}, statusField(t, "redisMaster"))
	lost, acknowledged := 0, 0
	for _, tally := range result.Runs[0].Judgement.Tallies {
		if tally.System == drill.Redis {
			lost += tally.Lost
			acknowledged += tally.Acknowledged
		}
	}
	t.Attr(slice.Measured, fmt.Sprintf("%d of %d writes lost", lost, acknowledged))
	require.Less(t, lost, acknowledged/20, "only the writes around the fault can be lost")
	require.Equal(t, lost > 0, result.Verdict == drill.Bounded, "the verdict names a loss")
}

// TC-013: a leader that cannot reach etcd steps down, and no other member accepts writes before
// that.
func TestTC013NetworkPartition(t *testing.T) {
	in(t, alone, "recovery")
	result := runDrill(t, "leader-cut-from-etcd")
	require.Equal(t, drill.Passed, result.Verdict)
	require.GreaterOrEqual(t, len(result.Runs[0].Judgement.Leaders), 2)
}

func TestDrills(t *testing.T) {
	series := slice.Series(t, "drills")
	in(t, alone, series...)
	withOwnTest := []string{"leader-freeze", "leader-kill", "redis-freeze", "leader-cut-from-etcd", "rotate-secrets"}
	list := slices.DeleteFunc(drill.Scenarios(),
		func(s drill.Scenario) bool { return slices.Contains(withOwnTest, s.Name) })
	for i, scenario := range list {
		t.Run(scenario.Name, func(t *testing.T) {
			slice.Spread(t, series, i, len(list))
			shared.prepare(t, alone)
			result := runDrill(t, scenario.Name)
			// Redis may lose writes in an unplanned event.
			if scenario.Planned || scenario.System != drill.Redis && scenario.Act != drill.ActRestartNodes {
				require.Equal(t, drill.Passed, result.Verdict)
			}
			if more := scenarioChecks[scenario.Name]; more != nil {
				more(t, result)
			}
		})
	}
}

// scenarioChecks verify that a scenario did what it is meant to do.
var scenarioChecks = map[string]func(*testing.T, drill.Result){
	"parameter": func(t *testing.T, r drill.Result) {
		require.Len(t, r.Runs[0].Judgement.Leaders, 2, "all members restarted, with one switchover")
	},
	"image": func(t *testing.T, r drill.Result) {
		require.Len(t, r.Runs[0].Judgement.Leaders, 2, "all members replaced, with one switchover")
	},
	"certificates": func(t *testing.T, r drill.Result) {
		require.Len(t, r.Runs[0].Judgement.Leaders, 1, "there was no switchover")
		for _, tally := range r.Runs[0].Judgement.Tallies {
			require.Zero(t, tally.Failed+tally.Unknown, "%s over %s", tally.System, tally.Route)
		}
	},
	"standbys-freeze": func(t *testing.T, r drill.Result) {
		require.True(t, slices.ContainsFunc(r.Runs[0].Conditions, func(c drill.Condition) bool {
			return c.Type == v1alpha1.ConditionSynchronousReplication && c.Status == "False" && c.At > r.Runs[0].Injected
		}), "the condition explains why commits wait")
	},
	"redis-all-kill": func(t *testing.T, r drill.Result) {
		require.Greater(t, r.WriteGap["redis/sentinel"].Max, 1.0, "no member could accept writes")
	},
	"leader-diverged": func(t *testing.T, r drill.Result) {
		old := r.Runs[0].Target
		require.NotEqual(t, old, r.Runs[0].Judgement.Leaders[len(r.Runs[0].Judgement.Leaders)-1])
		log := ok(t, "logs", old).stdout
		require.True(t, strings.Contains(log, "pg_rewind") || strings.Contains(log, "bootstrap from leader"),
			"%s must be rewound, or copy the new leader", old)
	},
}

// An interrupted drill undoes its fault and removes its clients.
func TestInterruptedDrill_CleansUp(t *testing.T) {
	in(t, alone, "recovery")
	ok(t, "chaos", "restore") // the crashes of other tests stay in the list
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	c := exec.CommandContext(ctx, filepath.Join(checkout, "bin/pawskind"), "drill", "leader-freeze", "--yes",
		"--reports", t.TempDir())
	c.Dir = home
	var output bytes.Buffer
	c.Stdout, c.Stderr = &output, &output
	require.NoError(t, c.Start())
	eventually(t, 90*time.Second, "the fault is active",
		func() bool { return strings.Contains(statusField(t, "agents"), `"state":"Active"`) })
	require.NoError(t, c.Process.Signal(os.Interrupt))
	var exit *exec.ExitError
	require.True(t, errors.As(c.Wait(), &exit), output.String())
	require.Equal(t, 130, exit.ExitCode(), output.String())
	require.Contains(t, output.String(), "the fault is undone")

	var faults cli.ChaosResult
	require.NoError(t, json.Unmarshal([]byte(ok(t, "chaos", "status", "-o", "json").stdout), &faults))
	require.Empty(t, faults.Faults)
	require.False(t, faults.Active)
	require.NotContains(t, statusField(t, "agents"), "faults")
	require.NotContains(t, kubectl(t, "-n", "paws360", "get", "pods", "-o", "name"), "pawskind-drill")
	healthy(t, 2*time.Minute)
}
