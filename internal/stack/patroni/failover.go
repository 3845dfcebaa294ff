package patroni

import (
	"fmt"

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
	for _, m := range facts.Members {
		standby, connected := connection(leader, m.Name)
		if m.Name != leader.Name && m.Err == "" && m.State == "running" && !unseen(spec, facts, m) &&
			connected && standby.State == "streaming" && !standby.Stalled() &&
			(spec.SynchronousMode == v1alpha1.SynchronousOff || standby.Acknowledges()) {
			return ""
		}
	}
	return "no standby of PostgreSQL is up to date"
}

// unseen reports whether a member's Patroni does not run its loop. After the clock was set back by some time, it sleeps
// for that time, and it last reached etcd in the future.
func unseen(spec v1alpha1.PostgresSpec, facts Facts, m MemberFacts) bool {
	return !m.DCSLastSeen.IsZero() && facts.Time.Sub(m.DCSLastSeen).Abs().Seconds() > maxUnseen(spec.Patroni)
}
