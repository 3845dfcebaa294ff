package judge

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/plan"
	"github.com/paws360/pawskind/internal/command/drill/app/result"
)

func TestConfirm_NeedsTheCureAndNoHarm(t *testing.T) {
	silence := plan.Case{Kind: plan.Silence, Database: "postgres"}
	hung := result.Finding{Kind: result.Hung, Cause: result.NoTimeout, Fault: silence, Cases: []plan.Case{silence}}
	harms := plan.Harms("postgres", 5*time.Second)
	passed := func(cases ...plan.Case) (list []result.Trial) {
		for _, c := range cases {
			list = append(list, result.Trial{Case: c, Verdict: result.Passed, Recovery: 3})
		}
		return list
	}
	all := passed(harms[0], harms[1], silence, reset)
	loses := result.Finding{Kind: result.Lost, Summary: "it loses writes", When: "it stalled"}
	loses.Log = "timeout"
	confirm := func(changed, other result.App) string {
		changed.Name, other.Name = "api", "worker"
		text, confidence := Confirm(hung, Retrial{
			App: "api", Group: []string{"api", "worker"}, SetsTimeout: true,
			Before: &result.Result{Apps: []*result.App{
				{Name: "api", Trials: passed(reset)}, {Name: "worker", Findings: []result.Finding{hung}},
			}},
			After: &result.Result{Apps: []*result.App{&changed, &other}},
		})
		return confidence + ": " + text
	}
	require.Equal(t,
		"confirmed: with it, the app recovered in 3 s, and passed a stall of 12 s, 8 s without requests and 1 other fault",
		confirm(result.App{Trials: all}, result.App{Findings: []result.Finding{hung}}))
	require.Equal(t, "none: with it, it loses writes, when it stalled; it has logged: timeout",
		confirm(result.App{Trials: all}, result.App{Findings: []result.Finding{loses}}))
	for want, changed := range map[string]result.App{
		"none: it does not cure this":                     {Trials: all, Findings: []result.Finding{hung}},
		"none: with it, it loses writes, when it stalled": {Trials: all, Findings: []result.Finding{loses}},
		"none: without a fault, it fails":                 {Reason: "without a fault, it fails"},
		"none: PostgreSQL silence was not tested":         {Trials: passed(harms...)},
		"none: PostgreSQL kill was not tested": {
			Trials: append(all, result.Trial{Case: kill, Verdict: result.Void, Suspect: true}),
		},
		"likely: it cures this, but an idle spell cannot be tested":  {Trials: passed(harms[0], silence, reset)},
		"likely: it cures this, but no write of the app met a stall": {Trials: passed(harms[1], silence, reset)},
		"likely: it cures this, but PostgreSQL reset was not tested": {Trials: passed(harms[0], harms[1], silence)},
	} {
		require.Contains(t, confirm(changed, result.App{}), want)
	}
}

func TestInherit_KeepsAChangeFromExcusingItself(t *testing.T) {
	givesUp := uses{api: enqueuing, worker: working.with(func(u *Use) { u.Abandoned = 1 })}
	changed := baselineOf(givesUp, uses{worker: waitingForJobs})
	require.Empty(t, changed.Inherit(apiWithWorker(), "worker"))
	r := recordOf(changed, plan.Harms("postgres", time.Second)[1], normal, givesUp, times(60, 201))
	require.Equal(t, "api passed; worker not-recovered not-resumed", verdicts(Judge(changed, r)))

	deaf := baselineOf(uses{api: enqueuing, worker: busy("INSERT orders")}, nil)
	require.Contains(t, deaf.Inherit(apiWithWorker(), "worker"), "worker does not keep its LISTEN jobs")
}
