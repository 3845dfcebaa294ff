package redis_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// withRunIDs gives every server a run ID, and every Sentinel the right connections.
func withRunIDs(f redis.Facts) redis.Facts {
	for i := range f.Servers {
		f.Servers[i].RunID = "run of " + f.Servers[i].Name
	}
	for i := range f.Sentinels {
		f.Sentinels[i].Reached = map[string]string{}
		for _, s := range f.Servers {
			f.Sentinels[i].Reached[host(s.Name)] = s.RunID
		}
	}
	return f
}

func TestWrongPeers(t *testing.T) {
	sentinel := []redis.WrongPeer{{Component: naming.Sentinel, Ordinal: 2, Actual: "redis-3", Expected: "redis-1"}}
	replica := []redis.WrongPeer{{Component: naming.Redis, Ordinal: 3, Actual: "redis-2", Expected: "redis-1"}}
	copies := map[string]redis.ReplicaFacts{host("redis-3"): {Online: true}}
	for name, c := range map[string]struct {
		change func(*redis.Facts)
		want   []redis.WrongPeer
	}{
		"all connections are right": {func(*redis.Facts) {}, nil},
		"a Sentinel is connected to a replica instead of the master": {func(f *redis.Facts) {
			f.Sentinels[1].Reached[host("redis-1")] = "run of redis-3"
		}, sentinel},
		"a Sentinel knows an earlier process of a server": {func(f *redis.Facts) {
			f.Sentinels[1].Reached[host("redis-1")] = "another run"
		}, nil},
		"the wrong server does not answer": {func(f *redis.Facts) {
			f.Sentinels[1].Reached[host("redis-1")] = ""
			f.Servers[2] = redis.ServerFacts{Name: "redis-3", Err: "does not answer"}
		}, nil},
		"a replica copies from another replica": {func(f *redis.Facts) { f.Servers[1].Replicas = copies }, replica},
		"a replica is configured to follow another": {func(f *redis.Facts) {
			f.Servers[1].Replicas, f.Servers[2].MasterHost = copies, host("redis-2")
		}, nil},
		"during a failover": {func(f *redis.Facts) {
			f.Servers[1].Role, f.Servers[1].MasterHost, f.Servers[1].Replicas = "master", "", copies
		}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			facts := withRunIDs(healthyFacts())
			c.change(&facts)
			require.Equal(t, c.want, redis.WrongPeers(facts))
		})
	}
}

func TestVerdict_AMemberWithAWrongPeerIsUnhealthy(t *testing.T) {
	facts := withRunIDs(healthyFacts())
	facts.Sentinels[1].Reached[host("redis-1")] = "run of redis-3"
	facts.Servers[1].Replicas = map[string]redis.ReplicaFacts{host("redis-3"): {Online: true}}
	servers, sentinels, _ := redis.Verdict(environment(nil).Spec.Redis, facts)
	require.Equal(t, v1alpha1.Degraded, servers.Health)
	require.Equal(t, "is connected to redis-2 instead of redis-1", servers.Members[2].Message)
	require.Equal(t, v1alpha1.Degraded, sentinels.Health)
	require.Equal(t, "is connected to redis-3 instead of redis-1", sentinels.Members[1].Message)
}
