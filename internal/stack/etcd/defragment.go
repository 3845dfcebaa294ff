package etcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// wasteLimit is how many unused bytes a member's database file may have. A file of less is not worth the pause.
const wasteLimit = 50 << 20

// maxBehind is how many revisions a member may be behind the newest one to count as up to date.
const maxBehind = 1000

// Fragmented returns the ordinal of the next member to defragment, or 0. Most of its file is unused, or a file is full,
// so that etcd refuses writes. A member answers nothing meanwhile, so all others must be up, and the leader is the last
// one. None may be catching up: before etcd 3.5.23, defragmenting could damage the data of a member that receives a
// snapshot.
func Fragmented(replicas int32, facts Facts) int32 {
	if len(facts.Members) == 0 || !facts.AllUp(replicas) {
		return 0
	}
	byRevision := func(a, b MemberFacts) int { return cmp.Compare(a.Revision, b.Revision) }
	oldest, newest := slices.MinFunc(facts.Members, byRevision), slices.MaxFunc(facts.Members, byRevision)
	if oldest.Revision < newest.Revision-maxBehind {
		return 0
	}
	next, full := int32(0), Full(facts)
	for i, m := range facts.Members {
		if waste := m.DBSize - m.DataSize; waste < wasteLimit || waste < m.DataSize && !full {
			continue
		}
		if m.ID != m.LeaderID {
			return int32(i) + 1
		}
		next = int32(i) + 1
	}
	return next
}

// Defragment makes a member rewrite its database file without the unused space. The member continues if the context
// ends first.
func (p *Prober) Defragment(ctx context.Context, namespace string, ordinal int32) error {
	for range 2 {
		c, err := p.client(namespace, ordinal)
		if err != nil {
			return err
		}
		// A login expires after minutes, and a client from before authentication was enabled has none. clientv3 does not
		// renew it for this request, so a new client logs in.
		_, err = etcdserverpb.NewMaintenanceClient(c.ActiveConnection()).Defragment(ctx, &etcdserverpb.DefragmentRequest{})
		if needsLogin(err) {
			p.drop(namespace, ordinal, c)
			continue
		}
		if err = clientv3.ContextError(ctx, err); err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return fmt.Errorf("defragment etcd-%d: %w", ordinal, err)
		}
		return nil
	}
	return fmt.Errorf("defragment etcd-%d: the login is refused", ordinal)
}

// Full reports whether etcd refuses writes, because the file of a member has reached the limit of 2 GiB. Until the
// alarm is disarmed, PostgreSQL cannot fail over.
func Full(facts Facts) bool {
	return slices.ContainsFunc(facts.Members, func(m MemberFacts) bool {
		return slices.ContainsFunc(m.Alarms, func(alarm string) bool { return strings.Contains(alarm, "NOSPACE") })
	})
}

// spaceLimit is the size below which every file must be for writes to be allowed again. It leaves room below the limit.
const spaceLimit = 1800 << 20

// Relieve lets etcd accept writes again if all files are small enough. Otherwise it deletes the history of all keys, so
// that the members can be defragmented.
func (p *Prober) Relieve(ctx context.Context, namespace string, leader int32, facts Facts) error {
	c, err := p.client(namespace, leader)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(facts.Members, func(m MemberFacts) bool { return m.DBSize > spaceLimit }) {
		return disarmFull(ctx, c)
	}
	return deleteHistory(ctx, c, facts.Members[0].Revision)
}

// deleteHistory compacts up to a revision, in two steps: a member counts its unused space only when it writes again,
// and the second step is one of the few writes that a full etcd accepts. If the context ends first, the member
// continues with its step, and the next call takes the other.
func deleteHistory(ctx context.Context, c clientv3.KV, revision int64) error {
	for _, upTo := range []int64{revision - 1, revision} {
		_, err := c.Compact(ctx, upTo, clientv3.WithCompactPhysical())
		if errors.Is(err, context.DeadlineExceeded) {
			return nil
		}
		if err != nil && !errors.Is(err, rpctypes.ErrCompacted) {
			return fmt.Errorf("compact etcd: %w", err)
		}
	}
	return nil
}

// disarmFull ends the alarms of full files, and no other.
func disarmFull(ctx context.Context, c *clientv3.Client) error {
	alarms, err := c.AlarmList(ctx)
	if err != nil {
		return fmt.Errorf("list etcd's alarms: %w", err)
	}
	for _, alarm := range alarms.Alarms {
		if alarm.Alarm != etcdserverpb.AlarmType_NOSPACE {
			continue
		}
		if _, err := c.AlarmDisarm(ctx, (*clientv3.AlarmMember)(alarm)); err != nil {
			return fmt.Errorf("disarm etcd's alarm: %w", err)
		}
	}
	return nil
}
