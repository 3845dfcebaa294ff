package drill

import (
	"slices"
	"time"
)

// leaderRole is the role of the member that accepts writes.
const leaderRole = "leader"

// unseen marks a moment that was not observed.
const unseen = time.Duration(-1)

// milestones are the moments of a failover that can be observed from outside. Each one ends the
// phase with the same index in phaseNames.
type milestones [5]time.Duration

// phaseNames lists the phases in order. Each phase begins where the previous one ended, and ends when
//
//   - detection: the old leader was first found gone or unable to write;
//   - lease expiry: its lease was first found expired or taken over (PostgreSQL only);
//   - election: another member was first found with the role of leader;
//   - promotion: the new leader was first found writable, or acknowledged a write;
//   - stabilisation: all members were in sync and replicating again.
var phaseNames = [...]string{Detection, LeaseExpiry, Election, Promotion, Stabilisation}

// phasesOf splits a run's failover into the phases of addendum §4. All phases are unseen if the
// leader did not change.
func phasesOf(run Run) []Phase {
	ends := failover(run)
	// A later milestone is an upper bound for the earlier ones: the old leader may still answer us
	// after the other members have replaced it.
	bound := unseen
	for i, end := range slices.Backward(ends[:]) {
		if end != unseen && bound != unseen {
			ends[i] = min(end, bound)
		}
		if ends[i] != unseen {
			bound = ends[i]
		}
	}
	phases := make([]Phase, 0, len(ends))
	begin := run.Injected
	for i, end := range ends {
		phase := Phase{Name: phaseNames[i], Begin: -1, End: -1}
		if end != unseen {
			phase.Begin, phase.End = (begin - run.Injected).Seconds(), (end - run.Injected).Seconds()
			begin = end
		}
		phases = append(phases, phase)
	}
	return phases
}

// failover finds the milestones of the run's failover. The samples must be sorted by time.
func failover(run Run) milestones {
	moments := milestones{unseen, unseen, unseen, unseen, unseen}
	mine := slices.DeleteFunc(slices.Clone(run.Samples), func(s Sample) bool { return s.System != run.System })
	old := leaderAt(mine, run)
	successor := first(mine, run.Injected, func(s Sample) bool { return s.Role == leaderRole && s.Member != old })
	gone := goneSince(mine, old, run.Injected, func(s Sample) bool { return s.Role == leaderRole && s.Writable })
	if successor == nil {
		// The same member may become leader again before its lease expires.
		gone = goneSince(mine, old, run.Injected, func(s Sample) bool { return s.Role == leaderRole })
		if gone == unseen {
			return moments
		}
		successor = first(mine, gone, func(s Sample) bool { return s.Role == leaderRole })
	}
	moments[0] = gone
	if run.System == Postgres {
		moments[1] = leaseGone(mine, run.Injected)
	}
	if successor == nil {
		return moments
	}
	moments[2] = successor.At
	if run.System == Postgres && moments[1] == unseen && successor.Member != old {
		moments[1] = successor.At
	}
	since := run.Injected
	if successor.Member == old {
		since = gone
	}
	moments[3] = promoted(run, mine, *successor, since)
	if moments[3] != unseen && run.Converged > 0 {
		moments[4] = max(run.Converged, moments[3])
	}
	return moments
}

// leaderAt returns the member that led when the fault was injected.
func leaderAt(mine []Sample, run Run) string {
	leader := run.Target
	for _, s := range mine {
		if s.At <= run.Injected && s.Role == leaderRole {
			leader = s.Member
		}
	}
	return leader
}

// first returns the first sample after a moment that satisfies the condition, or nil.
func first(mine []Sample, after time.Duration, wanted func(Sample) bool) *Sample {
	for i := range mine {
		if mine[i].At > after && wanted(mine[i]) {
			return &mine[i]
		}
	}
	return nil
}

// goneSince returns when, after the fault, a member first failed the condition, or when its last
// sample was taken if samples stopped.
func goneSince(mine []Sample, member string, injected time.Duration, well func(Sample) bool) time.Duration {
	heard := injected
	for _, s := range mine {
		if s.At <= injected {
			continue
		}
		if s.At-heard > maxSampleGap {
			return heard
		}
		if s.Member != member {
			continue
		}
		if !well(s) {
			return s.At
		}
		heard = s.At
	}
	return unseen
}

func leaseGone(mine []Sample, injected time.Duration) time.Duration {
	if s := first(mine, injected, func(s Sample) bool { return s.Lease < 0 }); s != nil {
		return s.At
	}
	return unseen
}

// promoted returns when the new leader first accepted a write, or would have. Writes that began
// before since are ignored, because a leader that comes back accepted writes before the fault, too.
func promoted(run Run, mine []Sample, successor Sample, since time.Duration) time.Duration {
	at := unseen
	if s := first(mine, successor.At-1, func(s Sample) bool {
		return s.Member == successor.Member && s.Writable
	}); s != nil {
		at = s.At
	}
	for _, op := range run.Operations {
		if op.System != run.System || op.Kind != Write || op.Outcome != Acknowledged || op.Start < since {
			continue
		}
		by := op.Server == successor.Member || op.Server == "" && op.Start >= successor.At
		if by && (at == unseen || op.End < at) {
			at = op.End
		}
	}
	return at
}

// leadersOf lists the members that led the run's system, in the order in which they became leader.
func leadersOf(run Run) []string {
	leads := map[string]bool{}
	leaders := []string{}
	for _, s := range run.Samples {
		if s.System != run.System {
			continue
		}
		now := isLeader(s)
		if now && !leads[s.Member] && (len(leaders) == 0 || leaders[len(leaders)-1] != s.Member) {
			leaders = append(leaders, s.Member)
		}
		leads[s.Member] = now
	}
	return leaders
}

// isLeader reports whether the member led. A frozen PostgreSQL leader that was replaced still has
// the role for a moment after it resumes, but no longer the lock, so it does not count.
func isLeader(s Sample) bool {
	return s.Role == leaderRole && (s.System != Postgres || s.Writable || s.Lease != 0)
}

// addRouting sets how long each route failed to reach the new leader after its promotion.
func addRouting(run Run, phases []Phase, tallies []Tally) {
	promotion := phases[slices.Index(phaseNames[:], Promotion)].End
	taken := run.Injected + time.Duration(promotion*float64(time.Second))
	for i := range tallies {
		t := &tallies[i]
		t.Routing = -1
		if promotion < 0 || t.System != run.System {
			continue
		}
		at := unseen
		for _, op := range run.Operations {
			if op.System == t.System && op.Route == t.Route && op.Kind == Write && op.Outcome == Acknowledged &&
				op.End >= taken && (at == unseen || op.End < at) {
				at = op.End
			}
		}
		if at != unseen {
			t.Routing = (at - taken).Seconds()
		}
	}
}
