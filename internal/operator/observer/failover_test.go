package observer

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/redis"
)

func TestJudgeFailover(t *testing.T) {
	spec := v1alpha1.PawsEnvironmentSpec{}
	spec.Postgres.Replicas, spec.Redis.Replicas = 1, 1
	verdict := judgeFailover(spec, Snapshot{})
	require.Equal(t, v1alpha1.ReasonSingleMember, verdict.Reason)

	spec.Redis = v1alpha1.RedisSpec{Replicas: 2, Sentinels: 1, Quorum: 1}
	ready := Snapshot{Redis: redis.Facts{
		Servers: []redis.ServerFacts{
			{Role: "master", Name: "redis-1"}, {Role: "slave", MasterHost: "redis-1", LinkUp: true},
		},
		Sentinels: []redis.SentinelFacts{{Master: "redis-1"}},
	}}
	require.True(t, judgeFailover(spec, ready).Ready, "a database with a single member does not count")

	spec.Postgres.Replicas = 3
	verdict = judgeFailover(spec, ready)
	require.Equal(t, v1alpha1.ReasonNoStandbyReady, verdict.Reason)
	require.Equal(t, "etcd has no quorum; PostgreSQL has 0 leaders", verdict.Message)
}
