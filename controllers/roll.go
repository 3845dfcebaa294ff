package controllers

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/operator/rollout"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// rolling is a component whose outdated members are restarted.
type rolling struct {
	set       *appsv1.StatefulSet
	component string
	// leader is restarted last, after handOver moved its role away; empty if no member has such a role.
	leader   string
	handOver func(leader string) error
	// stuck is an unhealthy member that only a restart repairs; empty if there is none.
	stuck string
}

// roll restarts the outdated members of a StatefulSet one at a time, the leader last.
func (r *Reconciler) roll(ctx context.Context, s *scope, c rolling) (result, error) {
	if s.snapshot == nil {
		return result{}, nil
	}
	if !r.applier.takenUp(c.set) {
		return progressing(time.Second, "%s: waiting for Kubernetes to observe the change", c.component), nil
	}
	list, err := r.members(ctx, s.env, c.component)
	if err != nil {
		return result{}, err
	}
	if !allProbed(list, int(*c.set.Spec.Replicas), s.snapshot.Report.Time) {
		r.Watcher.ProbeNow(client.ObjectKeyFromObject(s.env))
		if c.set.Status.CurrentRevision == c.set.Status.UpdateRevision {
			return again(time.Second), nil
		}
		return progressing(time.Second, "%s: waiting for a restarted member", c.component), nil
	}
	verdicts, _ := s.snapshot.Component(c.component)
	action, name := rollout.Next(rolloutMembers(list, verdicts, c))
	switch action {
	case rollout.HandOver:
		err := c.handOver(name)
		r.failpoint(failHandedOver)
		return progressing(2*time.Second, "%s: moving the leadership away from %s", c.component, name), err
	case rollout.Replace:
		why := "runs an older revision"
		if name == c.stuck {
			why = "cannot recover by itself"
		}
		r.Recorder.Eventf(s.env, nil, corev1.EventTypeNormal, "Replacing", "Replace", "%s %s and is restarted", name, why)
		err := r.deletePod(ctx, s.env.Namespace, name)
		r.failpoint(failReplaced)
		return progressing(2*time.Second, "%s: restarting %s", c.component, name), err
	case rollout.Wait:
		return progressing(2*time.Second, "%s: waiting for %s before the next restart", c.component, name), nil
	}
	return result{}, nil
}

// allProbed reports whether all wanted pods exist and were probed after their last change. Kubernetes
// records changes in whole seconds, so a probe within the same second does not count.
func allProbed(list []corev1.Pod, want int, probed time.Time) bool {
	for i := range list {
		pod := &list[i]
		changed := pod.CreationTimestamp.Time
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodReady && c.LastTransitionTime.After(changed) {
				changed = c.LastTransitionTime.Time
			}
		}
		if probed.Before(changed.Add(time.Second)) {
			return false
		}
	}
	return len(list) >= want
}

func revisionOf(pod *corev1.Pod) string { return pod.Labels[appsv1.ControllerRevisionHashLabelKey] }

// rolloutMembers combines the pods of a component with the verdicts on them.
func rolloutMembers(list []corev1.Pod, verdicts health.Component, c rolling) []rollout.Member {
	healthy := map[string]bool{}
	for _, m := range verdicts.Members {
		healthy[m.Name] = m.Health == v1alpha1.Healthy
	}
	members := make([]rollout.Member, 0, len(list))
	for i := range list {
		pod := &list[i]
		due := revisionOf(pod) != c.set.Status.UpdateRevision || pod.Name == c.stuck
		members = append(members, rollout.Member{
			Name:     pod.Name,
			Outdated: due && pod.DeletionTimestamp.IsZero(),
			Healthy:  healthy[pod.Name] && pods.IsReady(pod),
			Leader:   pod.Name == c.leader,
		})
	}
	return members
}
