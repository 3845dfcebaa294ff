package kube

import (
	"context"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
)

// LeaderTimeout is twice Patroni's default lease, after which a lost leader is replaced.
const LeaderTimeout = time.Minute

// LeaderOf returns the pod that leads PostgreSQL or Redis. It is empty during a failover, and after a probe that the
// leader has answered too late, as while a snapshot freezes it.
func LeaderOf(env *v1alpha1.PawsEnvironment, database string) string {
	if database == naming.Redis {
		return env.Status.RedisMaster
	}
	return env.Status.Leader
}

// AwaitLeader waits until the status names the leader of PostgreSQL or Redis, and returns its pod.
func (c *Client) AwaitLeader(ctx context.Context, env *v1alpha1.PawsEnvironment, database string) (string, error) {
	waiting, cancel := context.WithTimeout(ctx, LeaderTimeout)
	defer cancel()
	env, err := c.AwaitEnvironment(waiting, env.Namespace, env.Name, func(e *v1alpha1.PawsEnvironment) bool {
		return LeaderOf(e, database) != ""
	})
	if err != nil {
		return "", problem.OrInterrupted(ctx,
			problem.New(problem.EnvironmentUnhealthy, "%s has had no leader for %s", database, LeaderTimeout))
	}
	return LeaderOf(env, database), nil
}
