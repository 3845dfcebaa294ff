package parity

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
)

// minSamples is how many runs each side needs for a comparison.
const minSamples = 4

// minEffect is the smallest difference of medians that matters, as a factor.
const minEffect = 1.3

// significance is the probability below which a difference is no accident.
const significance = 0.05

// CompareBehaviour compares measured values, such as the write gaps of drills, and adds the result to the report. Two
// measures differ if their medians do and if noise is an unlikely reason. Scenarios that one side lacks are returned.
func (r *Report) CompareBehaviour(here, target *Facts) (missing []string) {
	var different []Finding
	for _, name := range slices.Sorted(maps.Keys(target.Behaviour)) {
		a, b := here.Behaviour[name], target.Behaviour[name]
		if len(a) < minSamples || len(b) < minSamples {
			missing = append(missing, name)
			continue
		}
		f := Finding{
			Fact: "behaviour." + name, Severity: Warning, part: behaviour,
			Here:   Side{describe(a), here.Name},
			Target: Side{describe(b), target.Name},
			Impact: "The same fault has another effect, so tests of it here say less about the target.",
		}
		if strings.HasSuffix(name, "/lostWrites") {
			f.Severity, f.Impact = Critical, "A failover loses acknowledged writes in one of the environments only."
		}
		if differ(a, b) {
			different = append(different, f)
		} else {
			r.Equal = append(r.Equal, f)
		}
	}
	_, measures := splitAcceptances(r.options.Accept)
	different, notes := accept(different, measures, r.options.Now)
	r.Findings, r.Notes = append(r.Findings, different...), append(r.Notes, notes...)
	r.Score = r.score()
	return missing
}

func describe(samples []float64) string {
	return fmt.Sprintf("%.3g (%d runs)", median(samples), len(samples))
}

func median(samples []float64) float64 {
	sorted := slices.Sorted(slices.Values(samples))
	middle := len(sorted) / 2
	if len(sorted)%2 == 1 {
		return sorted[middle]
	}
	return (sorted[middle-1] + sorted[middle]) / 2
}

func differ(a, b []float64) bool {
	low, high := min(median(a), median(b)), max(median(a), median(b))
	return high > low*minEffect && mannWhitney(a, b) < significance
}

// mannWhitney returns the probability that two samples of the same distribution are at least as far apart, by the
// Mann-Whitney U test with its normal approximation and a correction for ties.
func mannWhitney(a, b []float64) float64 {
	all := slices.Sorted(slices.Values(slices.Concat(a, b)))
	rank := func(x float64) float64 { // the mean rank of equal values, from 1
		first, _ := slices.BinarySearch(all, x)
		last := first
		for last < len(all) && all[last] == x {
			last++
		}
		return float64(first+last+1) / 2
	}
	sum, ties := 0.0, 0.0
	for _, x := range a {
		sum += rank(x)
	}
	for i := 0; i < len(all); {
		j := i
		for j < len(all) && all[j] == all[i] {
			j++
		}
		t := float64(j - i)
		ties += t*t*t - t
		i = j
	}
	n, m := float64(len(a)), float64(len(b))
	u := sum - n*(n+1)/2
	variance := n * m / 12 * (n + m + 1 - ties/((n+m)*(n+m-1)))
	if variance <= 0 {
		return 1
	}
	z := max(math.Abs(u-n*m/2)-0.5, 0) / math.Sqrt(variance)
	return math.Erfc(z / math.Sqrt2)
}
