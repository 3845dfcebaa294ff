package redis_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/redis"
)

func TestStrayReplica(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*redis.Facts)
		found  bool
	}{
		"all follow the master":            {func(*redis.Facts) {}, false},
		"one follows a replica":            {func(f *redis.Facts) { f.Servers[2].MasterHost = host("redis-2") }, true},
		"one does not know its master yet": {func(f *redis.Facts) { f.Servers[2].MasterHost = "" }, true},
		"during a failover the announced master is a replica": {func(f *redis.Facts) {
			f.Servers[0].Role, f.Servers[0].MasterHost, f.Servers[1].Role = "slave", host("redis-2"), "master"
		}, false},
		"the announced master does not answer": {func(f *redis.Facts) {
			f.Servers[0].Err, f.Servers[2].MasterHost = "does not answer", host("redis-2")
		}, false},
		"only one of three Sentinels answers": {func(f *redis.Facts) {
			f.Servers[2].MasterHost = host("redis-2")
			f.Sentinels[1].Err, f.Sentinels[2].Err = "does not answer", "does not answer"
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			facts := healthyFacts()
			c.change(&facts)
			ordinal, master, found := redis.StrayReplica(3, facts)
			require.Equal(t, c.found, found)
			if found {
				require.Equal(t, int32(3), ordinal)
				require.Equal(t, host("redis-1"), master)
			}
		})
	}
}

func TestStuckSentinel(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*redis.Facts)
		stuck  string
	}{
		"another master in the same epoch": {func(*redis.Facts) {}, "sentinel-2"},
		"all agree":                        {func(f *redis.Facts) { f.Sentinels[1].Master = host("redis-1") }, ""},
		"it will learn from the others":    {func(f *redis.Facts) { f.Sentinels[1].Epoch = 3 }, ""},
		"the others will learn from it":    {func(f *redis.Facts) { f.Sentinels[1].Epoch = 5 }, ""},
		"it ends a failover":               {func(f *redis.Facts) { f.Sentinels[1].Flags += ",failover_in_progress" }, ""},
		"the others announce a replica":    {func(f *redis.Facts) { f.Servers[0].Role = "slave" }, ""},
		"the others are no majority":       {func(f *redis.Facts) { f.Sentinels[2].Err = "does not answer" }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			facts := healthyFacts()
			for i := range facts.Sentinels {
				facts.Sentinels[i].Epoch = 4
			}
			facts.Sentinels[1].Master = host("redis-3")
			c.change(&facts)
			require.Equal(t, c.stuck, redis.StuckSentinel(3, facts))
		})
	}
}
