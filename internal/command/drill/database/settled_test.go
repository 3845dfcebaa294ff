package database

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/health"
)

// Recovery is complete only when all replaced pods are ready, not while the API does not show the
// loss yet.
func TestUnsettled_NamesMissingAndUnreadyPods(t *testing.T) {
	member := func(component, name string, ready bool) corev1.Pod {
		p := corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{naming.LabelComponent: component}},
		}
		if ready {
			p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		}
		return p
	}
	leaving := member(naming.Redis, "redis-2", true)
	leaving.DeletionTimestamp = ptr.To(metav1.Now())
	ended := member(naming.Redis, "redis-2", false)
	ended.Status.Phase = corev1.PodFailed
	one, two := member(naming.Redis, "redis-1", true), member(naming.Redis, "redis-2", true)
	spec := &v1alpha1.PawsEnvironmentSpec{Redis: v1alpha1.RedisSpec{Replicas: 2}}
	cases := []struct {
		name string
		pods []corev1.Pod
		why  string
	}{
		{"all exist", []corev1.Pod{one, two}, ""},
		{"the clients' pod is ignored", []corev1.Pod{one, two, member("", podName, false)}, ""},
		{"force-deleted and not replaced yet", []corev1.Pod{one}, "1 of 2 members of redis exist"},
		{
			"replaced and not started yet",
			[]corev1.Pod{one, member(naming.Redis, "redis-2", false)},
			"redis-2 is not ready",
		},
		{"terminating", []corev1.Pod{one, leaving}, "redis-2 is terminating"},
		{"a finished pod does not count", []corev1.Pod{one, ended}, "1 of 2 members of redis exist"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) { require.Equal(t, c.why, unsettled(c.pods, spec)) })
	}
}

// The scenario scale once failed for a member that found no room, and did not say so.
func TestPending_SaysWhyAMemberDoesNotStart(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{Status: v1alpha1.PawsEnvironmentStatus{Conditions: []metav1.Condition{
		{Type: v1alpha1.ConditionDegraded, Status: metav1.ConditionTrue, Message: "etcd-5: no node has enough free CPU"},
		{Type: v1alpha1.ConditionReconciling, Status: metav1.ConditionTrue, Message: "etcd: waiting"},
	}}}
	require.Equal(t, "etcd: waiting; etcd-5: no node has enough free CPU", pending(env))
}

func TestPending_GivesAReasonWhileTheOperatorIsIdle(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{Status: v1alpha1.PawsEnvironmentStatus{Conditions: []metav1.Condition{
		{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "the certificates have expired"},
	}}}
	require.Equal(t, "the certificates have expired", pending(env))
	env.Generation++
	require.Equal(t, "the operator has not seen the change", pending(env))
}

func TestStandbyObstacle_HoldsTheFaultUntilAFailoverWouldWork(t *testing.T) {
	report := &health.Report{Failover: health.Failover{Reason: v1alpha1.ReasonNoStandbyReady, Message: "not read"}}
	require.Equal(t, "not read", standbyObstacle(report))
	report.Failover.Reason = v1alpha1.ReasonSingleMember
	require.Empty(t, standbyObstacle(report))
	report.Failover = health.Failover{Ready: true, Reason: v1alpha1.ReasonStandbysReady, Message: "ready"}
	require.Empty(t, standbyObstacle(report))
	report.Synchronous.Waiting = []string{"patroni-3"}
	require.Equal(t, "not a synchronous PostgreSQL standby yet: patroni-3", standbyObstacle(report))
}
