package parity

import (
	"fmt"
	"slices"
	"strings"
)

// spread is how far a component's factor may be from the others': 20 % (addendum §2).
const spread = 1.2

// checkProportions accepts limits that are smaller than the target's by the same factor for all components.
func (c *comparison) checkProportions() {
	groups := map[string][]Finding{}
	for _, f := range c.proportional {
		kind := f.Fact[strings.LastIndex(f.Fact, ".")+1:]
		if f.part == configuration && kind == "maxmemory" {
			kind = "memory"
		}
		groups[kind] = append(groups[kind], f)
	}
	for _, kind := range []string{"cpu", "memory"} {
		c.checkFactors(groups[kind])
	}
}

func (c *comparison) checkFactors(group []Finding) {
	factors := make([]float64, len(group))
	var known []float64
	for i, f := range group {
		rule, _ := c.rules.Find(f.Fact)
		here, ok := rule.Type.magnitude(f.Here.Value, rule.Unit)
		target, too := rule.Type.magnitude(f.Target.Value, rule.Unit)
		if ok && too && here > 0 && target > 0 {
			factors[i] = here / target
			known = append(known, factors[i])
		}
	}
	slices.Sort(known)
	for i, f := range group {
		switch {
		case factors[i] == 1, factors[i] == 0 && f.Here.Value == f.Target.Value:
			c.equal = append(c.equal, f)
		case factors[i] == 0: // one of them has no limit
			c.different = append(c.different, f)
		case factors[i] > 1:
			if factors[i] <= spread {
				f.Accepted = "it is at most 20 % larger"
			}
			c.different = append(c.different, f)
		default:
			if usual := known[(len(known)-1)/2]; factors[i] > usual*spread || factors[i] < usual/spread {
				f.Impact += fmt.Sprintf(" The others have %s of the target's.", percent(usual))
			} else {
				f.Accepted = "limits may be smaller here by one common factor"
			}
			c.different = append(c.different, f)
		}
	}
}

func percent(factor float64) string { return fmt.Sprintf("%.0f %%", factor*100) }
