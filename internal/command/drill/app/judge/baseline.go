package judge

import (
	"maps"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/drill/app/marks"
)

// Baseline is what the run without a fault has shown.
type Baseline struct {
	Habits map[User]Habits
	Chains []Chain
	// Places are all tables and patterns of keys.
	Places []marks.Place
	// Logs has the lines of each app.
	Logs map[string][]string
	// Connected are the users that had connections before the drill, also to a database that it leaves out.
	Connected []User
	// Proxied are the apps whose connections pass a proxy on their way to the cluster.
	Proxied []string
	// ReadHostsOnce are the users whose resolver would follow DNS, but does not see a change of /etc/hosts.
	ReadHostsOnce []User
	// Synchronous is set if PostgreSQL confirms a commit only after a standby has.
	Synchronous bool
}

// Chain is a list of requests that does not need the others.
type Chain struct {
	// Requests are indexes into the file.
	Requests []int
	// Apps are those that get them, and Drives those whose connections work for them, in the order of that work.
	Apps, Drives []string
	// Caused are the writes that each round leads to, and Commits those among them that are judged by their number.
	Caused  []Write
	Commits []Commit
	// Skippable are the writes to Redis that are taken for a cache, so that their loss is no finding.
	Skippable []Write
	// Expected says where each mark lands, and Paths by which steps.
	Expected marks.Expected
	Paths    map[marks.Slot]Path
}

// Group has apps that depend on each other for their work, with their chains. A fault in one group hides none
// in others.
type Group struct {
	Apps   []string
	Chains []int
}

// Groups splits the apps. Those that no request reaches are one group, because nothing shows how they depend on each
// other. With together, all are.
func (b *Baseline) Groups(apps []string, together bool) (groups []Group) {
	for i, chain := range b.Chains {
		own := Group{Apps: slices.Concat(chain.Apps, chain.Drives), Chains: []int{i}}
		groups = slices.DeleteFunc(groups, func(g Group) bool {
			joins := together || slices.ContainsFunc(g.Apps, func(app string) bool { return slices.Contains(own.Apps, app) })
			if joins {
				own = Group{Apps: append(g.Apps, own.Apps...), Chains: append(g.Chains, own.Chains...)}
			}
			return joins
		})
		groups = append(groups, own)
	}
	rest := slices.DeleteFunc(slices.Clone(apps), func(app string) bool {
		return slices.ContainsFunc(groups, func(g Group) bool { return slices.Contains(g.Apps, app) })
	})
	switch {
	case together && len(groups) > 0:
		groups[0].Apps = append(groups[0].Apps, rest...)
	case len(rest) > 0:
		groups = append(groups, Group{Apps: rest})
	}
	for i := range groups {
		groups[i].Apps = distinct(groups[i].Apps)
	}
	return groups
}

// distinct returns a list without repetitions, in its order.
func distinct[T comparable](list []T) (set []T) {
	for _, one := range list {
		if !slices.Contains(set, one) {
			set = append(set, one)
		}
	}
	return set
}

// Users returns all in a fixed order.
func (b *Baseline) Users() []User {
	return slices.SortedFunc(maps.Keys(b.Habits), func(x, y User) int {
		return strings.Compare(x.App+"\n"+x.Database, y.App+"\n"+y.Database)
	})
}

// works reports whether an app takes jobs: it polls, listens or blocks.
func (b *Baseline) works(app string) bool {
	for u, h := range b.Habits {
		waits := slices.ContainsFunc(h.Duties, func(d string) bool { return d != AdvisoryLock })
		if u.App == app && (len(h.Polls) > 0 || waits) {
			return true
		}
	}
	return false
}

// Workers returns those of some apps that do jobs for requests, and get no requests themselves.
func (b *Baseline) Workers(apps []string) []string {
	return slices.DeleteFunc(slices.Clone(apps), func(app string) bool {
		requested, doesJobs := false, false
		for _, c := range b.Chains {
			requested = requested || slices.Contains(c.Apps, app)
			doesJobs = doesJobs || slices.Contains(c.Drives, app) && b.works(app)
			for _, path := range c.Paths {
				requested = requested || len(path) > 0 && path[0].App == app && !path[0].Job // behind a frontend
				doesJobs = doesJobs || slices.ContainsFunc(path, func(s Stop) bool { return s.App == app && s.Job })
			}
		}
		return requested || !doesJobs
	})
}

// DoesOwnJobs reports whether a user writes for a request, and then for the job of that request.
func (b *Baseline) DoesOwnJobs(u User) bool {
	for _, c := range b.Chains {
		for _, path := range c.Paths {
			own := slices.DeleteFunc(slices.Clone(path), func(s Stop) bool { return s.User != u })
			if slices.IndexFunc(own, func(s Stop) bool { return s.Job }) > 0 {
				return true
			}
		}
	}
	return false
}

// placeOf returns the table or the keys that a write names.
func (b *Baseline) placeOf(w Write) (marks.Place, bool) {
	for _, p := range b.Places {
		if p.WrittenBy(w.Database, w.Name) && slices.Contains(b.Habits[w.User].Spaces, p.Space) {
			return p, true
		}
	}
	return marks.Place{}, false
}

// AttachWorkers finds the chains of each app that writes under load, unless they are known. It works for those that
// write to a place that it polls. Without such a chain, all drive an app that writes only under load.
func (b *Baseline) AttachWorkers() {
	driven := func(u User, _ Chain) bool { return b.Habits[u].Driven }
	for _, attaches := range []func(User, Chain) bool{b.pollsFor, driven} {
		for _, u := range b.Users() {
			known := slices.ContainsFunc(b.Chains, func(c Chain) bool { return slices.Contains(c.Drives, u.App) })
			for i, chain := range b.Chains {
				if !known && attaches(u, chain) {
					b.Chains[i].Drives = append(b.Chains[i].Drives, u.App)
				}
			}
		}
	}
}

// pollsFor reports whether a user writes under load, and also without requests asks for a place that a chain writes.
func (b *Baseline) pollsFor(u User, c Chain) bool {
	h := b.Habits[u]
	return h.Writing && slices.ContainsFunc(c.Caused, func(w Write) bool {
		place, exists := b.placeOf(w)
		return exists && place.Database == u.Database && slices.Contains(h.Spaces, place.Space) &&
			slices.ContainsFunc(slices.Concat(h.Polls, h.Seldom), place.NamedIn)
	})
}
