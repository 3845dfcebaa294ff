package drill

// Samples returns the measurements of each run, by scenario and measure: leader-kill/writeGapSeconds and
// leader-kill/lostWrites. Runs that prove nothing have none.
func Samples(r Result) map[string][]float64 {
	samples := map[string][]float64{}
	for _, run := range r.Runs {
		if run.Judgement.Verdict == Void {
			continue
		}
		gap, lost := 0.0, 0
		for _, t := range run.Judgement.Tallies {
			if t.System == run.System {
				gap, lost = max(gap, t.WriteGap), lost+t.Lost
			}
		}
		for measure, value := range map[string]float64{"writeGapSeconds": gap, "lostWrites": float64(lost)} {
			key := r.Scenario + "/" + measure
			samples[key] = append(samples[key], value)
		}
	}
	return samples
}
