package etcd_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/paws360/pawskind/internal/stack/etcd"
)

func TestTermTracker(t *testing.T) {
	const me, other = 1, 2
	type answer struct {
		before, leader, committed, applied, after uint64 // the terms before and after the rest
		term                                      uint64
	}
	for name, answers := range map[string][]answer{
		"known once an entry of its time as leader is applied": {
			{4, me, 10, 10, 4, 0}, {4, me, 12, 12, 4, 4}, {4, me, 13, 13, 4, 4},
		},
		"a new leader still reports its predecessor's term": {
			{4, other, 10, 10, 4, 0}, {4, me, 10, 10, 4, 0}, {4, me, 10, 10, 4, 0},
			{4, me, 11, 10, 4, 0}, {5, me, 11, 11, 5, 5},
		},
		"the term changed during the request": {{4, me, 10, 10, 4, 0}, {4, me, 12, 12, 5, 0}},
		"unknown again after a lost leadership": {
			{4, me, 10, 10, 4, 0}, {4, me, 12, 12, 4, 4}, {5, other, 13, 13, 5, 0}, {5, me, 14, 14, 5, 0},
		},
		"unknown while nothing is committed": {{4, me, 10, 10, 4, 0}, {4, me, 10, 10, 4, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			var tracker etcd.TermTracker
			for i, a := range answers {
				require.Equal(t, a.term, tracker.Term(&etcdserverpb.StatusResponse{
					Header: &etcdserverpb.ResponseHeader{MemberId: me, RaftTerm: a.before},
					Leader: a.leader, RaftIndex: a.committed, RaftAppliedIndex: a.applied, RaftTerm: a.after,
				}), "answer %d", i)
			}
		})
	}
}
