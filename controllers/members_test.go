package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/operator/rollout"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/health"
)

func TestRolloutMembers(t *testing.T) {
	pod := func(name, revision string, ready corev1.ConditionStatus) corev1.Pod {
		return corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"controller-revision-hash": revision}},
			Status:     corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}},
		}
	}
	leaving := pod("etcd-4", "old", corev1.ConditionTrue)
	now := metav1.Now()
	leaving.DeletionTimestamp = &now
	pods := []corev1.Pod{
		pod("etcd-1", "new", corev1.ConditionTrue),
		pod("etcd-2", "old", corev1.ConditionTrue),
		pod("etcd-3", "old", corev1.ConditionFalse),
		leaving,
		pod("etcd-5", "new", corev1.ConditionTrue),
		pod("etcd-6", "new", corev1.ConditionTrue),
	}
	verdicts := health.Component{Members: []health.Member{
		{Name: "etcd-1", Health: v1alpha1.Healthy},
		{Name: "etcd-2", Health: v1alpha1.Healthy},
		{Name: "etcd-3", Health: v1alpha1.Healthy},
		{Name: "etcd-4", Health: v1alpha1.Healthy},
		{Name: "etcd-5", Health: v1alpha1.Degraded},
	}}
	require.Equal(t, []rollout.Member{
		{Name: "etcd-1", Healthy: true},
		{Name: "etcd-2", Healthy: true, Outdated: true, Leader: true},
		{Name: "etcd-3", Outdated: true}, // not ready
		{Name: "etcd-4"},                 // is being replaced
		{Name: "etcd-5"},                 // degraded is not healthy
		{Name: "etcd-6"},                 // was not probed
	}, rolloutMembers(pods, verdicts, rolling{
		set: &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "new"}}, leader: "etcd-2",
	}))
}

// A second member was once restarted while the pod of the first did not exist.
func TestAllProbed(t *testing.T) {
	start := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	pod := func(name string, created, ready time.Duration) corev1.Pod {
		return corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Name: name, CreationTimestamp: metav1.NewTime(start.Add(created))},
			Status: corev1.PodStatus{Conditions: []corev1.PodCondition{
				{Type: corev1.PodReady, LastTransitionTime: metav1.NewTime(start.Add(ready))},
			}},
		}
	}
	all := []corev1.Pod{pod("etcd-1", 0, 3*time.Second), pod("etcd-2", 0, 20*time.Second)}
	for name, c := range map[string]struct {
		list   []corev1.Pod
		want   int
		probed time.Duration
		seen   bool
	}{
		"a later probe counts":                           {all, 2, 21 * time.Second, true},
		"a probe within the second of a change does not": {all, 2, 20*time.Second + 900*time.Millisecond, false},
		"a probe before a member was ready does not":     {all, 2, 10 * time.Second, false},
		"a missing member is waited for":                 {all, 3, time.Minute, false},
		"an extra member is allowed":                     {all, 1, time.Minute, true},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, c.seen, allProbed(c.list, c.want, start.Add(c.probed)))
		})
	}
}

func TestEtcdLeader(t *testing.T) {
	s := &scope{}
	require.Empty(t, etcdLeader(s))
	s.snapshot = &observer.Snapshot{Etcd: etcd.Facts{Members: []etcd.MemberFacts{
		{Name: "etcd-1", Err: "does not answer"},
		{Name: "etcd-2", ID: 2, LeaderID: 3, Learner: true},
		{Name: "etcd-3", ID: 3, LeaderID: 3},
	}}}
	require.Equal(t, "etcd-3", etcdLeader(s))
	require.Equal(t, int32(3), leaderOrdinal(s.snapshot.Etcd))
	require.Equal(t, int32(1), leaderOrdinal(etcd.Facts{}))

	s.snapshot.Etcd.Members[0] = etcd.MemberFacts{Name: "etcd-1", ID: 1, LeaderID: 1}
	s.snapshot.Etcd.Members[1].Learner = false
	require.Equal(t, "etcd-3", etcdLeader(s), "etcd-1 has not noticed the election")
}

func TestOr(t *testing.T) {
	require.Equal(t, "given", or("given", "default"))
	require.Equal(t, "default", or("", "default"))
}

// The status must not say "settled" right after a change: clients that wait for it would continue too early.
func TestTakenUp_WaitsForKubernetesToObserveTheChange(t *testing.T) {
	for name, c := range map[string]struct {
		applied, cached, observed int64
		taken                     bool
	}{
		"nothing was applied":                {cached: 3, observed: 3, taken: true},
		"the cache is older than the change": {applied: 4, cached: 3, observed: 3},
		"the controller has not observed it": {applied: 4, cached: 4, observed: 3},
		"the controller has observed it":     {applied: 4, cached: 4, observed: 4, taken: true},
		"another client changed it":          {applied: 4, cached: 5, observed: 4},
	} {
		t.Run(name, func(t *testing.T) {
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "patroni", Generation: c.cached}}
			set.Status.ObservedGeneration = c.observed
			a := newApplier(nil)
			a.set(
				objectKey{appsv1.SchemeGroupVersion.WithKind("StatefulSet"), client.ObjectKeyFromObject(set)},
				record{generation: c.applied},
			)
			require.Equal(t, c.taken, a.takenUp(set))
		})
	}
}

// A rotation waits until all pods of an app have the new secrets, and the relay of a killed 'pawskind dev' never has.
func TestMembers_LeavesOutAnIdleRelay(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "shop"}}
	pod := func(name string) *corev1.Pod {
		return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, Labels: naming.PodLabels(env, "web")}}
	}
	relay := pod("web-local")
	relay.Labels[naming.LabelRelay] = "true"
	r := &Reconciler{Client: fake.NewClientBuilder().WithObjects(pod("web-1"), relay).Build()}
	list, err := r.members(t.Context(), env, "web")
	require.NoError(t, err)
	require.Len(t, list, 1)
	require.Equal(t, "web-1", list[0].Name)
}
