package patroni

import (
	"fmt"
	"slices"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// FailoverObstacle returns why no standby would take over if the leader failed now, or "" if one would.
func FailoverObstacle(spec v1alpha1.PostgresSpec, facts Facts) string {
	leaders := facts.Leaders()
	if len(leaders) != 1 {
		return fmt.Sprintf("PostgreSQL has %d leaders", len(leaders))
	}
	leader := leaders[0]
	switch {
	case leader.Paused:
		return "Patroni is paused"
	case leader.Unlocked:
		return "no member holds the leader lock in etcd"
	case unseen(spec, facts, leader):
		return leader.Name + " has not renewed the leader lock in etcd"
	}
	var candidates []string
	for _, m := range facts.Members {
		standby, connected := connection(leader, m.Name)
		if m.Name != leader.Name && m.Err == "" && m.State == "running" && !unseen(spec, facts, m) &&
			connected && standby.State == "streaming" && !standby.Stalled() &&
			(spec.SynchronousMode == v1alpha1.SynchronousOff || standby.Acknowledges()) {
			candidates = append(candidates, m.Name)
		}
	}
	switch {
	case len(candidates) == 0:
		return "no standby of PostgreSQL is up to date"
	case spec.SynchronousMode == v1alpha1.SynchronousOff:
		return ""
	}
	return electionObstacle(facts, leader.Name, candidates)
}

// electionObstacle returns why Patroni would elect none of the candidates in a synchronous mode, or "".
// Source: Patroni's ha.py, _is_healthiest_node.
func electionObstacle(facts Facts, leader string, candidates []string) string {
	voters := facts.Voters
	if voters == nil {
		return "Patroni's synchronous standbys could not be read from etcd"
	}
	if !slices.ContainsFunc(candidates, func(name string) bool { return voters.has(leader, name) }) {
		return "Patroni has not yet recorded " + strings.Join(candidates, " or ") + " as a synchronous standby"
	}
	var absent []string
	for _, name := range voters.Names {
		if m, _ := facts.Member(name); m.Err != "" || m.State != "running" {
			absent = append(absent, name)
		}
	}
	if len(voters.Names)-len(absent) <= voters.Quorum {
		return "Patroni's election would wait for " + strings.Join(absent, ", ")
	}
	return ""
}

// unseen reports whether a member's Patroni does not run its loop. After the clock was set back by some time, it sleeps
// for that time, and it last reached etcd in the future.
func unseen(spec v1alpha1.PostgresSpec, facts Facts, m MemberFacts) bool {
	return !m.DCSLastSeen.IsZero() && facts.Time.Sub(m.DCSLastSeen).Abs().Seconds() > maxUnseen(spec.Patroni)
}
