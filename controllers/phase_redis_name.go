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

// renameMaster replaces all Sentinels together if the name of their master has changed, because Sentinels with
// different names do not find each other. The servers keep running. It reports whether a change is in progress.
func (r *Reconciler) renameMaster(ctx context.Context, s *scope, set *appsv1.StatefulSet) (bool, result, error) {
	name := redis.MasterName(s.env)
	old, err := r.members(ctx, s.env, naming.Sentinel)
	old = slices.DeleteFunc(old, func(p corev1.Pod) bool {
		return !p.DeletionTimestamp.IsZero() || redis.WatchedName(p.Spec) == name
	})
	if err != nil || len(old) == 0 {
		return false, result{}, err
	}
	found := progressing(time.Second, "Redis: replacing all Sentinels to name the master %s", name)
	if set.Status.ObservedGeneration != set.Generation || redis.WatchedName(set.Spec.Template.Spec) != name {
		return true, found, nil // a pod that is deleted now would be created from the old template
	}
	for i := range old {
		if err := r.deletePod(ctx, s.env.Namespace, old[i].Name); err != nil {
			return true, found, err
		}
	}
	return true, found, nil
}
