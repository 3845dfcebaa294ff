package drill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// replicaRoute is the route of reads from replicas, which may lag.
const replicaRoute = "replica"

// maxExamples is how many lost writes and how many errors a tally lists.
const maxExamples = 5

// severity lists the verdicts from the worst to the best.
var severity = []Verdict{Void, SplitBrain, Lost, Inconsistent, NotRecovered, AppFailed, Misreported, Bounded, Passed}

// finding is one result of a check. A finding that is worth reporting but breaks no rule has the
// verdict Passed.
type finding struct {
	verdict Verdict
	reason  string
}

func newFinding(verdict Verdict, format string, args ...any) finding {
	return finding{verdict, fmt.Sprintf(format, args...)}
}

// Judge checks a run and returns its verdict with the reasons. It depends only on the run, so the
// same run always gets the same judgement.
func Judge(run Run) Judgement {
	run.Samples = sortedByTime(run.Samples)
	finals := sortFinals(run.Finals)
	tallies := tallyUp(run, finals)
	linearizable, onRegisters := checkRegisters(run.Registers)
	overlaps := writableOverlaps(run.Samples)
	truth := truthOf(run)
	phases := phasesOf(run)
	addRouting(run, phases, tallies)

	findings := slices.Concat(
		judgeDrill(run, tallies),
		judgeLeaders(run.Samples, overlaps, tallies),
		judgeTallies(run, tallies),
		judgeFinals(run, finals, tallies),
		onRegisters,
		judgeRecovery(run, tallies),
		judgeTruth(run, truth),
	)
	slices.SortStableFunc(findings, func(a, b finding) int {
		return cmp.Compare(slices.Index(severity, a.verdict), slices.Index(severity, b.verdict))
	})

	judgement := Judgement{
		Verdict:      Passed,
		Tallies:      tallies,
		Phases:       phases,
		Leaders:      leadersOf(run),
		Overlap:      longest(overlaps),
		Linearizable: linearizable,
		Redundancy:   -1,
		Truth:        truth,
	}
	if run.Converged > 0 {
		judgement.Redundancy = (run.Converged - run.Injected).Seconds()
	}
	if len(findings) > 0 {
		judgement.Verdict = findings[0].verdict
	}
	for _, each := range findings {
		judgement.Reasons = append(judgement.Reasons, each.reason)
	}
	return judgement
}

// judgeDrill finds runs that prove nothing: the drill itself failed, or no write was acknowledged,
// so that an empty history would pass.
func judgeDrill(run Run, tallies []Tally) []finding {
	var findings []finding
	for _, each := range run.Errors {
		findings = append(findings, newFinding(Void, "The drill itself failed: %s.", strings.TrimSuffix(each, ".")))
	}
	switch {
	case acknowledged(tallies, "") == 0:
		findings = append(findings, newFinding(Void, "No write was acknowledged in the whole run, so nothing was tested."))
	case storesData(run.System) && acknowledged(tallies, run.System) == 0:
		findings = append(findings, newFinding(Void,
			"No write to %s was acknowledged in the whole run, so nothing was tested.", nameOf(run.System)))
	}
	return findings
}

// judgeTallies checks the counts of lost, unexpected and duplicate values.
func judgeTallies(run Run, tallies []Tally) []finding {
	var findings []finding
	for _, t := range tallies {
		where := nameOf(t.System) + " over " + t.Route
		if t.Lost > 0 {
			findings = append(findings, judgeLoss(run, t, where))
		}
		if t.Unexpected > 0 {
			findings = append(findings, newFinding(Inconsistent,
				"%s has %s that nobody wrote or whose write had failed.", where, plural(t.Unexpected, "value")))
		}
		if t.Duplicates > 0 {
			findings = append(findings, newFinding(Inconsistent,
				"%s has %s more than once.", where, plural(t.Duplicates, "value")))
		}
		if t.Backwards > 0 {
			findings = append(findings, judgeBackwards(run, t, where))
		}
	}
	return findings
}

// mayLose reports whether a system may lose acknowledged writes: Redis replicates asynchronously,
// so it may when a master fails without warning. In a planned event the master has time to hand
// over.
func mayLose(run Run, system string) bool { return system == Redis && !run.Planned }

func judgeLoss(run Run, t Tally, where string) finding {
	lost := fmt.Sprintf("%s lost %d of %s, such as %s",
		where, t.Lost, plural(t.Acknowledged, "acknowledged write"), t.LostExamples[0])
	switch {
	case mayLose(run, t.System):
		return newFinding(Bounded, "%s: Redis replicates asynchronously, and writes that had not reached a"+
			" replica were lost with the master.", lost)
	case t.System == Redis:
		return newFinding(Lost, "%s: the event was planned, and the master should have handed over first.", lost)
	}
	return newFinding(Lost, "%s.", lost)
}

func judgeBackwards(run Run, t Tally, where string) finding {
	backwards := fmt.Sprintf("%s by one client on %s saw less than the client had written or read before",
		plural(t.Backwards, "read"), where)
	if mayLose(run, t.System) {
		return newFinding(Bounded, "%s: Redis replicates asynchronously, and a new master may know less.", backwards)
	}
	return newFinding(Inconsistent, "%s.", backwards)
}

// judgeRecovery finds systems and routes that did not recover.
func judgeRecovery(run Run, tallies []Tally) []finding {
	var findings []finding
	if run.Converged == 0 {
		findings = append(findings, newFinding(NotRecovered,
			"Not all members were healthy and in sync when the run ended, %s after the fault.",
			seconds(run.Ended-run.Injected)))
	}
	for _, t := range tallies {
		if t.System != App && t.Attempts > 0 && t.Acknowledged == 0 {
			findings = append(findings, newFinding(NotRecovered,
				"%s over %s acknowledged none of %s.", nameOf(t.System), t.Route, plural(t.Attempts, "write")))
		}
	}
	return findings
}

// acknowledged counts acknowledged writes to one system, or to all that store data if system is "".
func acknowledged(tallies []Tally, system string) int {
	var n int
	for _, t := range tallies {
		if t.System == system || system == "" && t.System != App {
			n += t.Acknowledged
		}
	}
	return n
}

func storesData(system string) bool {
	return system == Postgres || system == Redis || system == Etcd
}

func nameOf(system string) string {
	switch system {
	case Postgres:
		return "PostgreSQL"
	case Redis:
		return "Redis"
	case App:
		return "the application"
	}
	return system
}

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.1f s", d.Seconds()) }

// sortedByTime returns a copy of the samples, sorted by time.
func sortedByTime(samples []Sample) []Sample {
	sorted := slices.Clone(samples)
	slices.SortStableFunc(sorted, func(a, b Sample) int { return cmp.Compare(a.At, b.At) })
	return sorted
}
