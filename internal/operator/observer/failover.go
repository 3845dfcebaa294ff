package observer

import (
	"context"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// judgeFailover reports whether a standby would take over if a leader failed now. Databases with a single member by
// choice do not count.
func judgeFailover(spec v1alpha1.PawsEnvironmentSpec, s Snapshot) health.Failover {
	if spec.Postgres.Replicas <= 1 && spec.Redis.Replicas <= 1 {
		return health.Failover{Reason: v1alpha1.ReasonSingleMember, Message: "every database has a single member"}
	}
	var obstacles []string
	add := func(obstacle string) {
		if obstacle != "" {
			obstacles = append(obstacles, obstacle)
		}
	}
	if spec.Postgres.Replicas > 1 {
		if !s.Serves(naming.Etcd) {
			add("etcd has no quorum")
		}
		add(patroni.FailoverObstacle(spec.Postgres, s.Postgres))
	}
	if spec.Redis.Replicas > 1 {
		add(redis.FailoverObstacle(spec.Redis, s.Redis))
	}
	if len(obstacles) > 0 {
		return health.Failover{Reason: v1alpha1.ReasonNoStandbyReady, Message: strings.Join(obstacles, "; ")}
	}
	return health.Failover{
		Ready: true, Reason: v1alpha1.ReasonStandbysReady, Message: "a standby would take over if a leader failed now",
	}
}

// fetchVoters reads Patroni's voters from etcd's leader. It returns nil if that fails, and the verdict says so.
// Patroni's own answers would be up to loop_wait old.
func (o *Observer) fetchVoters(ctx context.Context, namespace string, facts etcd.Facts) *patroni.Voters {
	via := facts.Leader()
	if via == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, MemberTimeout)
	defer cancel()
	value, err := o.Etcd.Get(ctx, namespace, via, patroni.SyncKey)
	if err != nil {
		return nil
	}
	voters, _ := patroni.ParseVoters(value)
	return voters
}
