package redis_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/redis"
)

func TestFailoverObstacle(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*redis.Facts)
		want   string
	}{
		"healthy":                  {func(*redis.Facts) {}, ""},
		"two Sentinels are enough": {func(f *redis.Facts) { f.Sentinels[0].Tilted = true }, ""},
		"one replica is enough":    {func(f *redis.Facts) { f.Servers[1].LinkUp = false }, ""},
		"no replica has the master": {func(f *redis.Facts) {
			f.Servers[1].LinkUp, f.Servers[2].Syncing = false, true
		}, "no replica of Redis is connected to the master"},
		"after the machine slept": {func(f *redis.Facts) {
			f.Sentinels[0].Tilted, f.Sentinels[1].Tilted = true, true
		}, "2 Sentinels check all servers again after a gap in their time"},
		"a Sentinel alone": {func(f *redis.Facts) {
			f.Sentinels[0].Err, f.Sentinels[1].Quorum = "does not answer", "1 of 3 usable"
		}, "1 of 3 Sentinels agree on the Redis master"},
	} {
		t.Run(name, func(t *testing.T) {
			facts := healthyFacts()
			test.change(&facts)
			require.Equal(t, test.want, redis.FailoverObstacle(v1alpha1.RedisSpec{Replicas: 3, Sentinels: 3, Quorum: 2}, facts))
		})
	}
}
