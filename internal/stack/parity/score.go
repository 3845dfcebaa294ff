package parity

import (
	"fmt"
	"slices"
	"strings"
)

// part is a part of the score (FR-050).
type part string

const (
	topology      part = "topology"
	versions      part = "versions"
	configuration part = "configuration"
	behaviour     part = "behaviour"
	security      part = "security" // secrets, which have no part in the score
)

// PassingScore is the score from which an environment counts as production-like.
const PassingScore = 85

// Score says how close an environment is to its target: 100 is equal. It is a range if facts are unknown.
type Score struct {
	// Points are certain: everything unknown counts as different. It equals Low.
	Points int `json:"points"`
	Low    int `json:"low"`
	// High is the score if everything unknown is equal.
	High int `json:"high"`
	// Parts show how the points add up.
	Parts []Part `json:"parts"`
}

// Part is the points of one dimension.
type Part struct {
	Name string `json:"name"`
	// Points are certain, and Most is what they can be.
	Points int `json:"points"`
	Most   int `json:"most"`
	Of     int `json:"of"`
	// Why is the reason for missing points.
	Why string `json:"why,omitempty"`
}

// Passes reports whether the score is high enough, whatever the unknown facts are.
func (s Score) Passes() bool { return s.Low >= PassingScore }

// Fails reports whether the score is too low, whatever the unknown facts are.
func (s Score) Fails() bool { return s.High < PassingScore }

// String returns the arithmetic, such as "94 of 100: topology 30/30, versions 25/25, configuration 20/25".
func (s Score) String() string {
	var parts []string
	for _, p := range s.Parts {
		parts = append(parts, fmt.Sprintf("%s %s/%d", p.Name, between(p.Points, p.Most, "–"), p.Of))
	}
	text := between(s.Low, s.High, " to ") + " of 100"
	if len(parts) == 0 {
		return text
	}
	return text + ": " + strings.Join(parts, ", ")
}

func between(low, high int, to string) string {
	if low >= high {
		return fmt.Sprint(low)
	}
	return fmt.Sprintf("%d%s%d", low, to, high)
}

// score computes the score of FR-050. Parts without any fact do not count, so the rest is scaled to 100.
func (r Report) score() Score {
	s := Score{High: 100}
	for _, name := range []part{topology, versions, configuration, behaviour} {
		equal, different := r.counts(name)
		unknown := r.missing[name]
		if equal+len(different)+unknown == 0 {
			continue
		}
		p := Part{Name: string(name), Of: maximum[name]}
		p.Points, p.Most = points(name, equal, different, unknown), points(name, equal+unknown, different, 0)
		switch {
		case p.Most < p.Of && steps[name] == nil:
			p.Why = different[0].Fact + " differs"
		case p.Most < p.Of:
			p.Why = fmt.Sprintf("%d of %d facts are equal", equal, equal+len(different)+unknown)
		case p.Points < p.Of:
			p.Why = fmt.Sprintf("%d facts are unknown", unknown)
		}
		s.Parts = append(s.Parts, p)
	}
	if len(s.Parts) > 0 {
		s.Low = total(s.Parts, func(p Part) int { return p.Points })
		s.High = total(s.Parts, func(p Part) int { return p.Most })
	}
	s.Points = s.Low
	return s
}

func total(parts []Part, points func(Part) int) int {
	sum, of := 0, 0
	for _, p := range parts {
		sum += points(p)
		of += p.Of
	}
	return (sum*100 + of/2) / of
}

// counts returns how many facts of a part are equal, and the differences that count. Facts that are only worth knowing
// do not count.
func (r Report) counts(of part) (equal int, different []Finding) {
	for _, f := range r.Equal {
		if f.part == of && f.Severity != Info {
			equal++
		}
	}
	for _, f := range r.Findings {
		if f.part == of && f.Severity != Info && f.Accepted == "" {
			different = append(different, f)
		}
	}
	return equal, different
}

// maximum is how many points each part has.
var maximum = map[part]int{topology: 30, versions: 25, configuration: 25, behaviour: 20}

// step is a line of FR-050's table: from this percentage of equal facts on, there are so many points.
type step struct{ percent, points int }

var steps = map[part][]step{
	configuration: {{100, 25}, {80, 20}, {60, 15}},
	behaviour:     {{100, 20}, {90, 18}, {80, 15}},
}

// points returns the points of a part if the unknown facts differ.
func points(name part, equal int, different []Finding, unknown int) int {
	switch {
	case len(different)+unknown == 0:
		return maximum[name]
	case name == topology, name == versions && unknown > 0:
		return 0
	case name == versions:
		if slices.ContainsFunc(different, func(f Finding) bool { return f.distance == otherMajor }) {
			return 0
		}
		return 15
	}
	for _, s := range steps[name] {
		if equal*100 >= s.percent*(equal+len(different)+unknown) {
			return s.points
		}
	}
	return 0
}
