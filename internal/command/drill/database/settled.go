package database

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// settled reports whether the operator has finished all requested changes.
func settled(env *v1alpha1.PawsEnvironment) bool {
	return env.Status.ObservedGeneration == env.Generation &&
		!meta.IsStatusConditionTrue(env.Status.Conditions, v1alpha1.ConditionReconciling)
}

// pending says what the operator waits for, and why members are not healthy.
func pending(env *v1alpha1.PawsEnvironment) string {
	var messages []string
	for _, kind := range []string{v1alpha1.ConditionReconciling, v1alpha1.ConditionDegraded} {
		if meta.IsStatusConditionTrue(env.Status.Conditions, kind) {
			messages = append(messages, meta.FindStatusCondition(env.Status.Conditions, kind).Message)
		}
	}
	if len(messages) > 0 {
		return strings.Join(messages, "; ")
	}
	ready := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || !settled(env) {
		return "the operator has not seen the change"
	}
	return ready.Message
}

// standbyObstacle returns why the standbys are not ready for a fault, or "".
func standbyObstacle(report *health.Report) string {
	if waiting := report.Synchronous.Waiting; len(waiting) > 0 {
		return "not a synchronous PostgreSQL standby yet: " + strings.Join(waiting, ", ")
	}
	if report.Failover.Pending() {
		return report.Failover.Message
	}
	return ""
}

// unsettled names a pod that is terminating, missing or not ready; "" if there is none. The health
// checks do not suffice: a force-deleted pod disappears from the API at once, but its processes may
// answer for another two seconds.
func unsettled(list []corev1.Pod, spec *v1alpha1.PawsEnvironmentSpec) string {
	there := map[string]int32{}
	for i := range list {
		pod := &list[i]
		component := pod.Labels[naming.LabelComponent]
		switch {
		case component == "" || pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed:
		case !pod.DeletionTimestamp.IsZero():
			return pod.Name + " is terminating"
		case !pods.IsReady(pod):
			return pod.Name + " is not ready"
		default:
			there[component]++
		}
	}
	for _, asked := range []struct {
		component string
		members   int32
	}{
		{naming.Etcd, spec.Etcd.Replicas}, {naming.Postgres, spec.Postgres.Replicas},
		{naming.Redis, spec.Redis.Replicas}, {naming.Sentinel, spec.Redis.Sentinels},
	} {
		if there[asked.component] < asked.members {
			return fmt.Sprintf("%d of %d members of %s exist", there[asked.component], asked.members, asked.component)
		}
	}
	return ""
}
