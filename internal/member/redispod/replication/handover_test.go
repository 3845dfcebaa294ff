package replication

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// cluster simulates the answers of redis-1, its replicas and one Sentinel.
type cluster struct {
	mu         sync.Mutex
	master     string
	offsets    map[string]int // of the replicas
	candidates int
	refuses    int // requests for a failover that Sentinel refuses first
	asked      []string
}

type node struct {
	*cluster
	name string
}

func (n node) Do(_ context.Context, command ...string) (any, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	text := strings.Join(command, " ")
	if text == "sentinel masters" {
		return []any{[]any{"name", "shopset"}}, nil
	}
	n.asked = append(n.asked, n.name+" "+text)
	switch {
	case text == "info replication" && n.name == n.master:
		info := "role:master\r\nmaster_repl_offset:70\r\n"
		for i, host := range []string{two, three} {
			if _, found := n.offsets[host]; found {
				info += fmt.Sprintf("slave%d:ip=%s,port=6379,state=online,offset=60,lag=1\r\n", i, host)
			}
		}
		return info, nil
	case text == "info replication":
		return fmt.Sprintf("role:slave\r\nslave_repl_offset:%d\r\n", n.offsets[n.name]), nil
	case text == "role" && n.name == n.master:
		return []any{"master"}, nil
	case text == "role":
		return []any{"slave"}, nil
	case text == "sentinel replicas shopset":
		rows := make([]any, n.candidates)
		for i := range rows {
			rows[i] = []any{"flags", "slave"}
		}
		return rows, nil
	case text == "sentinel failover shopset":
		if n.refuses > 0 {
			n.refuses--
			return nil, errors.New("NOGOODSLAVE")
		}
		n.master = two
	case text == "sentinel get-master-addr-by-name shopset":
		return []any{n.master, "6379"}, nil
	}
	return "OK", nil
}

func (c *cluster) handover(sentinels ...Client) *Handover {
	return &Handover{
		Master: node{c, one}, Host: one, PauseTime: 30 * time.Second,
		Server:    func(host string) Client { return node{c, host} },
		Sentinels: func(context.Context) []Client { return sentinels },
	}
}

func TestHandover_PausesWritesUntilAReplicaIsPromoted(t *testing.T) {
	c := &cluster{master: one, offsets: map[string]int{two: 70, three: 70}, candidates: 2, refuses: 1}
	h := c.handover(node{c, "sentinel-1"})
	isMaster, err := h.Pause(t.Context())
	require.NoError(t, err)
	require.True(t, isMaster)
	require.NoError(t, h.AwaitCatchUp(t.Context()))
	successor, err := h.Promote(t.Context())
	require.NoError(t, err)
	require.Equal(t, two, successor)
	h.AwaitSentinels(t.Context(), successor, 1)
	rest := strings.Join(c.asked, "\n") + "\n"
	for _, command := range []string{
		"redis-1 client pause 30000 WRITE", "redis-2 info replication", "sentinel-1 sentinel failover shopset",
		"redis-2 role", "redis-1 replicaof redis-2 6379", "redis-1 client kill type normal",
		"redis-3 replicaof redis-2 6379", "sentinel-1 sentinel get-master-addr-by-name shopset",
	} {
		_, after, found := strings.Cut(rest, command+"\n")
		require.True(t, found, "%q is sent in turn:\n%s", command, strings.Join(c.asked, "\n"))
		rest = after
	}
}

func TestHandover_WaitsForEveryReplicaThatSentinelCouldPromote(t *testing.T) {
	c := &cluster{master: one, offsets: map[string]int{two: 69, three: 70}, candidates: 2}
	h := c.handover(node{c, "sentinel-1"})
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	require.EqualError(t, h.AwaitCatchUp(ctx), "not every replica has caught up (1 of 2)")
	c.offsets[two] = 70
	caughtUp, err := h.CaughtUp(t.Context())
	require.NoError(t, err)
	require.True(t, caughtUp)
}

func TestHandover_NeedsASentinel(t *testing.T) {
	c := &cluster{master: one, offsets: map[string]int{two: 70}}
	h := c.handover()
	_, err := h.CaughtUp(t.Context())
	require.ErrorIs(t, err, ErrNoSentinel)
	_, err = h.Promote(t.Context())
	require.ErrorIs(t, err, ErrNoSentinel)
}

func TestPause_FindsNoMasterToReplace(t *testing.T) {
	for name, c := range map[string]*cluster{
		"a replica":                 {master: two, offsets: map[string]int{three: 70}},
		"a master without replicas": {master: one},
	} {
		isMaster, err := c.handover().Pause(t.Context())
		require.NoError(t, err)
		require.False(t, isMaster, name)
	}
}
