package replication

import "time"

// Start has the facts from which a starting server finds its role.
type Start struct {
	// Host is this server, First the first member.
	Host, First string
	Views       Views
	// Outdated is set if the server was stopped before it had stored the copy of its master's data, so that its files are
	// older than its last run.
	Outdated bool
	// Previous is the master in this server's last run, which can be itself. It is empty if the server never ran.
	// Sentinel keeps it up to date at every failover.
	Previous string
}

// Role is the role in which a server starts.
type Role struct {
	// Master is the server to follow, or the server itself.
	Master string
	// Unconfirmed is set if it starts as a master that must accept no writes yet. See Returning.
	Unconfirmed bool
}

// Role returns the role in which the server starts:
//
//	The Sentinels name another master     it follows that one.
//	They name it, or none answers and     it starts as the master, but accepts no writes until its role is confirmed.
//	it was the master in its last run
//	None answers and it was a replica     it follows its previous master.
//	No member ever ran                    the first member is the master.
func (s Start) Role() Role {
	found := s.Views.Master()
	if found == "" {
		found = s.Previous
	}
	if found == "" {
		found = s.First
	}
	return Role{Master: found, Unconfirmed: found == s.Host && s.Previous != ""}
}

// LostData reports whether the Sentinels name a server with a new or an outdated volume, although there are replicas.
// They have the data that it lost. If it started as the master, every replica would copy what it has.
func (s Start) LostData() bool {
	return (s.Previous == "" || s.Outdated) && s.Views.Master() == s.Host && s.Views.replicas() > 0
}

// AskAgain reports whether the server should wait for a Sentinel's answer, since they may be starting, too. A server
// that was the master does not wait: it asks them later.
func (s Start) AskAgain() bool {
	return s.Views.Master() == "" && s.Previous != "" && (s.Previous != s.Host || s.Outdated)
}

// Returning has the facts from which a master that has returned learns whether it may accept writes.
//
// It must not accept them at once. The Sentinels may be electing another master while they still name this one, and the
// election would discard these writes. It is right to answer the Sentinels early nevertheless: that prevents an
// election that has not begun, and the append-only file has every acknowledged write, which the replicas may lack.
type Returning struct {
	Host  string
	Views Views
	// Sentinels is how many there should be, DownAfter after which time without an answer they consider a master down.
	Sentinels int
	DownAfter time.Duration
	// Waited is the time since the server was started.
	Waited time.Duration
}

// Verdict is whether a returning master may accept writes.
type Verdict string

const (
	// Wait: it is not certain yet which server is the master.
	Wait Verdict = "Wait"
	// Accept: this server is the master.
	Accept Verdict = "Accept"
	// AcceptUnlessReplaced: no majority of the Sentinels answers. Either too few run to elect another master, or they have
	// elected one and this server is cut off from them.
	AcceptUnlessReplaced Verdict = "AcceptUnlessReplaced"
	// Follow: Views.Master is the master.
	Follow Verdict = "Follow"
)

// confirmTimeout is how long a returning master waits for all Sentinels.
const confirmTimeout = 10 * time.Second

// Judge returns whether the master may accept writes. Either every Sentinel considers it a healthy master, so none can
// be electing another. Or one has a newer configuration, and the server follows that. After ten seconds a majority is
// enough.
func (r Returning) Judge() Verdict {
	named, confirmed := r.Views.Master(), r.Views.confirming(r.Host, r.DownAfter)
	switch {
	case named != "" && named != r.Host:
		return Follow
	case r.Views.Asked > 0 && confirmed == r.Views.Asked:
		return Accept
	case r.Waited >= confirmTimeout && confirmed*2 > r.Sentinels:
		return Accept
	case r.Waited >= confirmTimeout && len(r.Views.Answers)*2 <= r.Sentinels:
		return AcceptUnlessReplaced
	}
	return Wait
}
