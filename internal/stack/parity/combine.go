package parity

import (
	"slices"
	"strconv"
)

// Server is one of several servers that do not belong to the same cluster.
type Server struct {
	Name  string
	Facts Facts
}

// Combine returns the facts of the first server, with the values of the others where they differ. A fact that is
// unknown for one of them is unknown.
func Combine(rules *Rules, servers []Server) Facts {
	first := servers[0].Facts
	combined := Facts{Name: first.Name}
	for _, s := range servers {
		combined.Merge(s.Facts)
	}
	combined.Complete = slices.DeleteFunc(combined.Complete, func(component string) bool {
		return slices.ContainsFunc(servers, func(s Server) bool {
			return s.Facts.Describes(component) && !slices.Contains(s.Facts.Complete, component)
		})
	})
	for _, f := range slices.Clone(combined.Facts) {
		rule, found := rules.Find(f.Key)
		if !found || rule.Topology || rule.Proportional {
			continue
		}
		fact, known := first.look(rule)
		fact.Key = f.Key
		for _, s := range servers[1:] {
			other, state := s.Facts.look(rule)
			known = min(known, state)
			if state == unread && fact.Unread == "" {
				fact.Unread, fact.Source = other.Unread, other.Source
			}
			if !rule.equal(fact.Value, other.Value) {
				fact.Others = append(fact.Others, s.Name+": "+strconv.Quote(other.Value))
			}
		}
		switch known {
		case silent:
			fact = Fact{Key: f.Key, Source: f.Source, Unread: "not all servers say it"}
		case unread:
			fact.Value, fact.Others = "", nil
		case absent:
			continue
		}
		combined.Set(fact)
	}
	return combined
}
