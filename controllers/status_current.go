package controllers

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/health"
)

// currentProbe returns the probe from which the status is computed. That of the phases may be seconds old, and on a
// busy machine each write of the status takes seconds more.
func (r *Reconciler) currentProbe(ctx context.Context, s *scope) *observer.Snapshot {
	if s.snapshot == nil || !allHealthy(s.snapshot) {
		return s.snapshot
	}
	list := &corev1.PodList{} // only read
	ours := client.MatchingLabels{naming.LabelEnvironment: s.env.Name}
	if err := r.List(ctx, list, client.InNamespace(s.env.Namespace), ours, client.UnsafeDisableDeepCopy); err != nil {
		log.FromContext(ctx).Error(err, "failed to compare the probe with the pods")
		return s.snapshot
	}
	return updated(*s.snapshot, r.Watcher.Latest(client.ObjectKeyFromObject(s.env)), list.Items)
}

// updated corrects a healthy probe by what has become known since: a worse one, or pods that are gone.
func updated(healthy observer.Snapshot, latest *observer.Snapshot, pods []corev1.Pod) *observer.Snapshot {
	if latest != nil && !allHealthy(latest) {
		return latest
	}
	return withLostPods(healthy, pods)
}

func allHealthy(s *observer.Snapshot) bool {
	healthy, all := s.Report.Healthy()
	return healthy == all
}

// withLostPods returns a copy of the snapshot in which members of databases are unhealthy if their pods are gone or
// have no address yet. Whether their component still serves is left to the next probe.
func withLostPods(s observer.Snapshot, pods []corev1.Pod) *observer.Snapshot {
	s.Report.Components = slices.Clone(s.Report.Components)
	for i := range s.Report.Components {
		c := &s.Report.Components[i]
		if naming.Tier(c.Name) != naming.TierInfra {
			continue
		}
		c.Members = slices.Clone(c.Members)
		for j, m := range c.Members {
			if slices.ContainsFunc(pods, func(p corev1.Pod) bool { return p.Name == m.Name && p.Status.PodIP != "" }) {
				continue
			}
			c.Members[j] = health.Member{
				Component: m.Component, Name: m.Name, Health: v1alpha1.Unhealthy,
				Message: "has no address: its pod is not running",
			}
			c.Degrade(v1alpha1.ReasonMemberUnhealthy, m.Name+" has no pod")
		}
	}
	return &s
}
