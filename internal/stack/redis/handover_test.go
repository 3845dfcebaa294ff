package redis_test

import (
	"context"
	"net"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/redis"
)

func TestCaughtUp(t *testing.T) {
	cases := map[string]struct {
		change   func(*redis.Facts)
		caughtUp bool
	}{
		"all have all data":   {func(*redis.Facts) {}, true},
		"one is behind":       {func(f *redis.Facts) { f.Servers[2].Offset = 999 }, false},
		"one has no link":     {func(f *redis.Facts) { f.Servers[2].LinkUp = false }, false},
		"one follows another": {func(f *redis.Facts) { f.Servers[2].MasterHost = host("redis-2") }, false},
		"one that does not answer is ignored": {
			func(f *redis.Facts) { f.Servers[2] = redis.ServerFacts{Name: "redis-3", Err: "does not answer"} },
			true,
		},
		"there is no replica":             {func(f *redis.Facts) { f.Servers = f.Servers[:1] }, false},
		"the master has become a replica": {func(f *redis.Facts) { f.Servers[0].Role = "slave" }, false},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			facts := healthyFacts()
			facts.Servers[1].Offset, facts.Servers[2].Offset = 1000, 1000
			c.change(&facts)
			require.Equal(t, c.caughtUp, redis.CaughtUp(facts, "redis-1"))
		})
	}
}

// The operator decides on a handover by its last probe, which can be older than its last handover.
func TestReplaced(t *testing.T) {
	facts := healthyFacts()
	require.False(t, redis.Replaced(facts, "redis-1"))
	require.True(t, redis.Replaced(facts, "redis-2"), "another one is the master now")
	facts.Sentinels[0].Flags = "master,failover_in_progress"
	require.True(t, redis.Replaced(facts, "redis-1"), "a failover has begun")
}

func TestFailover_FailsWithoutASentinel(t *testing.T) {
	closed, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, closed.Close())
	prober := redis.NewProber()
	prober.Address = func(string, string, int32, int) string { return closed.Addr().String() }
	config := redis.Config{Namespace: "paws", Replicas: 1, Sentinels: 2, Timeout: 300 * time.Millisecond}
	defer prober.Forget(config)
	require.ErrorContains(t, prober.Failover(context.Background(), config, "redis-1"), "make sentinel-2 failover")
}

// With a small pool, go-redis would stop connecting for a second after as many failed dials as the pool has
// connections.
func TestProber_ReachesARestartedMemberAtOnce(t *testing.T) {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	address := server.Addr().String()
	require.NoError(t, server.Close())
	prober := redis.NewProber()
	prober.Address = func(string, string, int32, int) string { return address }
	config := redis.Config{Namespace: "paws", Replicas: 1, Sentinels: 1, Timeout: time.Second}
	defer prober.Forget(config)
	for range 3 {
		require.ErrorIs(t, prober.ResetOne(t.Context(), config, 1), syscall.ECONNREFUSED)
	}
	server, err = net.Listen("tcp", address)
	require.NoError(t, err)
	defer func() { _ = server.Close() }()
	go func() {
		for conn, err := server.Accept(); err == nil; conn, err = server.Accept() {
			_ = conn.Close()
		}
	}()
	err = prober.ResetOne(t.Context(), config, 1)
	require.Error(t, err, "the server closes the connection")
	require.NotErrorIs(t, err, syscall.ECONNREFUSED, "the member was reached")
}

// PauseWrites needs this, with or without Sentinels that answer.
func TestOnlyMaster(t *testing.T) {
	master := redis.ServerFacts{Name: "redis-1", Role: "master"}
	replica := redis.ServerFacts{Name: "redis-2", Role: "slave"}
	second := redis.ServerFacts{Name: "redis-2", Role: "master"}
	gone := redis.ServerFacts{Name: "redis-2", Err: "does not answer"}
	for name, c := range map[string]struct {
		servers []redis.ServerFacts
		ordinal int32
		alone   bool
	}{
		"a master and a replica":   {[]redis.ServerFacts{master, replica}, 1, false},
		"the replica is down":      {[]redis.ServerFacts{master, gone}, 1, true},
		"two masters":              {[]redis.ServerFacts{master, second}, 0, false},
		"the master is down":       {[]redis.ServerFacts{{Name: "redis-1", Err: "does not answer"}, replica}, 0, false},
		"there is only one server": {[]redis.ServerFacts{master}, 1, true},
	} {
		facts := redis.Facts{Servers: c.servers}
		require.Equal(t, c.ordinal, redis.OnlyMaster(facts), name)
		require.Equal(t, c.alone, redis.Alone(facts, "redis-1"), name)
	}
}
