package etcd

import "go.etcd.io/etcd/api/v3/etcdserverpb"

// TermTracker finds the raft term in which a member leads, from its successive status responses.
//
// One response is not enough. Its header has the term of the last applied entry, not of the election (etcdserver's
// setTerm), and its leader is read at another moment (maintenanceServer.Status). So a new leader reports its
// predecessor's term for a while, and a former leader may report its successor's. A leader commits only through
// an entry of its own term (Raft, §5.4.2): once it has applied an entry that was committed while it led, the
// reported term is its own.
type TermTracker struct {
	leads bool
	// firstIndex is the commit index of the first response in which the member led.
	firstIndex uint64
}

// Term returns the term in which the member leads according to this response. It is 0 if the member does not
// lead or its term is not known yet.
func (t *TermTracker) Term(s *etcdserverpb.StatusResponse) uint64 {
	led := t.leads
	t.leads = s.Leader == s.Header.MemberId
	switch {
	case !t.leads:
		return 0
	case !led:
		t.firstIndex = s.RaftIndex
		return 0
	case s.RaftIndex <= t.firstIndex || s.RaftAppliedIndex < s.RaftIndex || s.Header.RaftTerm != s.RaftTerm:
		return 0
	}
	return s.RaftTerm
}
