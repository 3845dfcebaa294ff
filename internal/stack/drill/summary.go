package drill

import (
	"math"
	"slices"
)

// Summarise combines the judged runs of a scenario: the worst verdict, and the distributions of the
// times. The caller adds where and when the drill ran.
func Summarise(scenario, title string, runs []JudgedRun) Result {
	result := Result{
		NotTested: []string{AppNotTested},
		Scenario:  scenario,
		Title:     title,
		Verdict:   Void, // no runs prove nothing
		Runs:      runs,
		WriteGap:  map[string]Distribution{},
		ReadGap:   map[string]Distribution{},
		Phases:    map[string]Distribution{},
		Routing:   map[string]Distribution{},
	}
	if len(runs) > 0 {
		result.Began = runs[0].Began
		result.Verdict = worst(runs)
	}
	writes, reads := map[string][]float64{}, map[string][]float64{}
	phases, routing := map[string][]float64{}, map[string][]float64{}
	var redundancy []float64
	for _, run := range runs {
		for _, t := range run.Judgement.Tallies {
			key := t.System + "/" + t.Route
			if t.Attempts > 0 {
				writes[key] = append(writes[key], t.WriteGap)
			}
			// A ReadGap of 0 means that the route had no reads, because every read takes time.
			if t.ReadGap > 0 {
				reads[key] = append(reads[key], t.ReadGap)
			}
			if t.System == run.System && t.Attempts > 0 && t.Routing >= 0 {
				routing[key] = append(routing[key], t.Routing)
			}
		}
		if run.Judgement.Redundancy >= 0 {
			redundancy = append(redundancy, run.Judgement.Redundancy)
		}
		for _, phase := range run.Judgement.Phases {
			if phase.End >= 0 {
				phases[phase.Name] = append(phases[phase.Name], phase.End-phase.Begin)
			}
		}
	}
	distribute(result.WriteGap, writes)
	distribute(result.ReadGap, reads)
	distribute(result.Phases, phases)
	distribute(result.Routing, routing)
	result.Redundancy = distributionOf(redundancy)
	return result
}

func worst(runs []JudgedRun) Verdict {
	at := len(severity) - 1
	for _, run := range runs {
		// An unknown verdict has the index -1 and counts as the worst.
		at = max(min(at, slices.Index(severity, run.Judgement.Verdict)), 0)
	}
	return severity[at]
}

func distribute(into map[string]Distribution, figures map[string][]float64) {
	for key, values := range figures {
		into[key] = distributionOf(values)
	}
}

// distributionOf computes percentiles by nearest rank, so each one is a measured value.
func distributionOf(values []float64) Distribution {
	if len(values) == 0 {
		return Distribution{}
	}
	ordered := slices.Sorted(slices.Values(values))
	rank := func(percent float64) float64 {
		at := int(math.Ceil(percent*float64(len(ordered))/100)) - 1
		return ordered[max(at, 0)]
	}
	return Distribution{N: len(ordered), P50: rank(50), P95: rank(95), Max: ordered[len(ordered)-1]}
}

// Totals sums the tallies of all runs.
func Totals(r Result) []Tally {
	var sums []Tally
	for _, run := range r.Runs {
		for _, t := range run.Judgement.Tallies {
			i := slices.IndexFunc(sums, func(s Tally) bool { return s.System == t.System && s.Route == t.Route })
			if i < 0 {
				sums = append(sums, Tally{System: t.System, Route: t.Route})
				i = len(sums) - 1
			}
			s := &sums[i]
			s.Attempts += t.Attempts
			s.Acknowledged += t.Acknowledged
			s.Failed += t.Failed
			s.Unknown += t.Unknown
			s.Lost += t.Lost
			s.Recovered += t.Recovered
			s.Unexpected += t.Unexpected
			s.Duplicates += t.Duplicates
			s.Backwards += t.Backwards
		}
	}
	return sums
}

// LeaderRead reports whether the system's leader could be read after the run. Otherwise lost writes
// are unknown.
func (r Run) LeaderRead(system string) bool {
	return slices.ContainsFunc(r.Finals, func(f Final) bool {
		return f.System == system && f.Authority && f.Error == ""
	})
}
