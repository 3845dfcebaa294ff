package compare

import (
	"fmt"
	"slices"

	"github.com/paws360/pawskind/internal/command/ci"
)

// Table returns the comparison as rows and columns: every job, and the steps of those that differ.
func (c Comparison) Table() [][]string {
	rows := [][]string{{"", "JOB", "HERE", "REMOTE", "TIME HERE", "TIME REMOTE", "ORDER"}}
	for _, r := range c.Jobs {
		differs := slices.ContainsFunc(c.Differences, func(d Difference) bool { return d.Job == r.Name && d.Kind != Order })
		rows = append(rows, append(cells(differs, r.Name, r.Local, r.Remote), r.Local.order()+"/"+r.Remote.order()))
		if !differs {
			continue
		}
		for _, s := range r.Steps {
			same := s.Local != nil && s.Remote != nil && s.Local.Conclusion == s.Remote.Conclusion
			rows = append(rows, append(cells(!same, "  "+s.Name, s.Local, s.Remote), ""))
		}
	}
	return rows
}

func cells(differs bool, name string, local, remote *Side) []string {
	sign := "="
	if differs {
		sign = "!"
	}
	return []string{sign, name, local.word(), remote.word(), local.took(), remote.took()}
}

func (s *Side) word() string {
	switch {
	case s == nil:
		return "-"
	case s.Cached:
		return string(s.Conclusion) + ", cached"
	}
	return ended(s)
}

func (s *Side) took() string {
	if s == nil || s.Conclusion == ci.Skipped {
		return "-"
	}
	return fmt.Sprintf("%.1fs", s.Seconds)
}

func (s *Side) order() string {
	if s == nil || s.Order == 0 {
		return "-"
	}
	return fmt.Sprint(s.Order)
}
