package runner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
	"github.com/paws360/pawskind/internal/command/drill/app/plan"
	"github.com/paws360/pawskind/internal/command/drill/app/result"
)

func TestExplain_ExcusesOnlyAnotherDefectThatAnAimedFaultHasShown(t *testing.T) {
	aimed := plan.Case{Kind: plan.LostReply, Database: "redis", Write: "HSET unacked"}
	broad := plan.Case{Kind: plan.ReadOnly, Database: "redis"}
	stuck := result.Finding{Kind: result.Stuck, Cause: result.LockedJob}
	doubled := result.Finding{Kind: result.Doubled, Cause: result.BlindRetry}
	lost := result.Finding{Kind: result.Lost, Cause: result.LostJob}
	under := func(c plan.Case, list ...result.Finding) []result.Finding {
		for i := range list {
			list[i].Fault = c
		}
		return list
	}
	r := &Run{Result: &result.Result{}}
	for _, f := range append(under(aimed, stuck, doubled), under(broad, lost)...) {
		r.Result.App("worker").Add(f)
	}
	others := r.otherDefects([]*attempt{{app: "worker", questions: []*question{{finding: &doubled}}}})
	explains := func(found []result.Finding) bool {
		return others.explain(&trial{outcome: judge.Outcome{Findings: defects{"worker": found}}}, "worker")
	}
	require.True(t, explains(under(broad, stuck)))
	for name, found := range map[string][]result.Finding{
		"no finding":                    nil,
		"the defect to cure":            under(broad, stuck, doubled),
		"one that no aimed fault shows": under(broad, lost),
		"under an aimed fault":          under(aimed, stuck),
		"under a stall":                 under(plan.Case{Kind: plan.Stall, Database: "redis"}, stuck),
		"with the other database":       under(plan.Case{Kind: plan.Reset, Database: "postgres"}, stuck),
	} {
		require.False(t, explains(found), name)
	}
}
