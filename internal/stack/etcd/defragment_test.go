package etcd

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/test/built"
)

func TestFragmented_OneMemberAtATimeTheLeaderLast(t *testing.T) {
	facts := Facts{Members: make([]MemberFacts, 3)}
	for i := range facts.Members {
		facts.Members[i] = MemberFacts{
			Name: []string{"etcd-1", "etcd-2", "etcd-3"}[i], ID: uint64(i) + 1, LeaderID: 1,
			DBSize: 120 << 20, DataSize: 5 << 20,
		}
	}
	require.EqualValues(t, 2, Fragmented(3, facts))
	facts.Members[0].Revision, facts.Members[1].Revision, facts.Members[2].Revision = 9000, 9000, 100
	require.Zero(t, Fragmented(3, facts), "a member is catching up")
	facts.Members[2].Revision = 8990
	facts.Members[1].DBSize = 5 << 20
	require.EqualValues(t, 3, Fragmented(3, facts))
	facts.Members[1].Err = "does not answer"
	require.Zero(t, Fragmented(3, facts), "another member is down")
	facts.Members[1].Err, facts.Members[2].DBSize = "", 5<<20
	require.EqualValues(t, 1, Fragmented(3, facts), "the leader is left")
	facts.Members[0].DataSize = 100 << 20
	require.Zero(t, Fragmented(3, facts), "most of the file is data")
	facts.Members[0].Alarms = []string{"memberID:1 alarm:NOSPACE "}
	facts.Members[0].DBSize = 160 << 20
	require.EqualValues(t, 1, Fragmented(3, facts), "any room helps if a file is full")
}

func TestFull(t *testing.T) {
	facts := Facts{Members: []MemberFacts{{Name: "etcd-1"}, {Name: "etcd-2", Alarms: []string{"CORRUPT"}}}}
	require.False(t, Full(facts))
	facts.Members[0].Alarms = []string{"memberID:1 alarm:NOSPACE "}
	require.True(t, Full(facts))
}

// smallEtcd starts an etcd whose file is full at 10 MB.
func smallEtcd(t *testing.T) *clientv3.Client {
	t.Helper()
	e, image := built.Image(t, images.Etcd)
	out, err := e.Output(t.Context(), "run", "--detach", "--rm", "--pull=never", "--publish=127.0.0.1::2379", image,
		"etcd", "--data-dir=/tmp/data", "--quota-backend-bytes=10000000",
		"--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://127.0.0.1:2379")
	require.NoError(t, err)
	id := strings.TrimSpace(string(out))
	t.Cleanup(func() { _ = e.Run(context.Background(), "kill", id) })
	address, err := e.Output(t.Context(), "port", id, "2379")
	require.NoError(t, err)
	c, err := clientv3.New(clientv3.Config{Endpoints: strings.Fields(string(address)), Logger: zap.NewNop()})
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// Only a member that reports unused space is defragmented, and a full one has no writes that make it count again.
func TestDeleteHistory_MakesAFullMemberReportItsUnusedSpace(t *testing.T) {
	c := smallEtcd(t)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	var err error
	for err == nil {
		_, err = c.Put(ctx, "large", strings.Repeat("x", 500_000))
	}
	require.ErrorIs(t, err, rpctypes.ErrNoSpace)
	full, err := c.Status(ctx, c.Endpoints()[0])
	require.NoError(t, err)
	require.NoError(t, deleteHistory(ctx, c, full.Header.Revision))
	require.Eventually(t, func() bool {
		now, err := c.Status(ctx, c.Endpoints()[0])
		return err == nil && now.DbSizeInUse < full.DbSizeInUse/2
	}, 10*time.Second, 50*time.Millisecond)
}
