package controllers

import (
	"context"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// rollRedis restarts outdated servers and Sentinels. A failover and the restart of a Sentinel exclude each other: if
// the Sentinel that leads it ends, the others return to the old master, and what the new one acknowledged is lost.
func (r *Reconciler) rollRedis(ctx context.Context, s *scope, servers, sentinels *appsv1.StatefulSet) (result, error) {
	pods, err := r.members(ctx, s.env, naming.Sentinel)
	if err != nil {
		return result{}, err
	}
	stuck := redis.StuckSentinel(s.env.Spec.Redis.Sentinels, s.snapshot.Redis)
	restarting := stuck != "" || !r.applier.takenUp(sentinels) || slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		return !pod.DeletionTimestamp.IsZero() || revisionOf(&pod) != sentinels.Status.UpdateRevision
	})
	found, err := r.roll(ctx, s, rolling{
		set: servers, component: naming.Redis, leader: s.snapshot.Report.RedisMaster,
		handOver: func(master string) error {
			if restarting {
				return nil
			}
			return r.Observer.Redis.Failover(ctx, redisConfig(s), master)
		},
	})
	if err != nil {
		return found, err
	}
	if restarting && s.snapshot.Redis.FailingOver() {
		found.add(progressing(time.Second, "%s: waiting for the end of a failover", naming.Sentinel))
		return found, nil
	}
	rolled, err := r.roll(ctx, s, rolling{set: sentinels, component: naming.Sentinel, stuck: stuck})
	found.add(rolled)
	return found, err
}
