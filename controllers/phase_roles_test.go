package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/redis"
)

func TestWantedRoles(t *testing.T) {
	require.Equal(t, map[string]string{
		"patroni-1": "replica", "patroni-2": "primary", "redis-1": "master", "redis-2": "replica",
	}, wantedRoles(observer.Snapshot{
		Report: health.Report{Leader: "patroni-2", RedisMaster: "redis-1"},
		Postgres: patroni.Facts{Members: []patroni.MemberFacts{
			{
				Name: "patroni-1",
				Role: "replica",
			}, {Name: "patroni-2", Role: "primary"}, {Name: "patroni-3", Err: "does not answer"},
		}},
		Redis: redis.Facts{Servers: []redis.ServerFacts{
			{
				Name: "redis-1",
				Role: "master",
			}, {Name: "redis-2", Role: "slave"}, {Name: "redis-3", Role: "master", Err: "cut off"},
		}},
	}))
}

func TestRoleOf_AMemberThatDidNotAnswer(t *testing.T) {
	for name, c := range map[string]struct {
		label   string
		wanted  map[string]string
		demoted bool
	}{
		"a replaced master":              {"master", map[string]string{"redis-2": "master"}, true},
		"a replaced primary":             {"primary", map[string]string{"patroni-2": "primary"}, true},
		"a master without a successor":   {"master", map[string]string{"redis-2": "replica", "patroni-2": "primary"}, false},
		"a pod that has got no role yet": {"", map[string]string{"redis-2": "master"}, false},
	} {
		pod := metav1.ObjectMeta{Name: "silent", Labels: map[string]string{naming.LabelRole: c.label}}
		role, known := roleOf(&corev1.Pod{ObjectMeta: pod}, c.wanted)
		require.Equal(t, c.demoted, known && role == naming.RoleReplica, name)
	}
}

// The successor of a killed leader was once labelled primary, because the probe had reached the old pod.
func TestRanAt(t *testing.T) {
	start := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(start)}}
	waiting := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}}
	for name, c := range map[string]struct {
		states []corev1.ContainerState
		probed time.Duration
		ran    bool
	}{
		"a later probe reached this pod":         {[]corev1.ContainerState{running}, time.Second, true},
		"a probe before the start did not":       {[]corev1.ContainerState{running}, -time.Second, false},
		"a probe within the same second may not": {[]corev1.ContainerState{running}, 900 * time.Millisecond, false},
		"a waiting container does not answer":    {[]corev1.ContainerState{waiting}, time.Minute, false},
		"a new pod has no containers":            {nil, time.Minute, false},
	} {
		t.Run(name, func(t *testing.T) {
			pod := &corev1.Pod{}
			for _, state := range c.states {
				pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, corev1.ContainerStatus{State: state})
			}
			require.Equal(t, c.ran, ranAt(pod, start.Add(c.probed)))
		})
	}
}

// A probe from just before a promotion once removed the label of the promoted member.
func TestRoleMemory_KeepsTheTimeOfTheLabel(t *testing.T) {
	start := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	pod := func(uid, role string) *corev1.Pod {
		return &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: "paws",
				Name:      "redis-1",
				UID:       types.UID(uid),
				Labels:    map[string]string{"paws360.io/role": role},
			},
		}
	}
	var m roleMemory
	require.Equal(t, start, m.since(pod("a", "replica"), start))
	require.Equal(t, start, m.since(pod("a", "replica"), start.Add(time.Second)))
	require.Equal(t, start.Add(2*time.Second), m.since(pod("a", "master"), start.Add(2*time.Second)))
	require.Equal(t, start.Add(3*time.Second), m.since(pod("b", "master"), start.Add(3*time.Second)))
	m.forget("paws")
	require.Equal(t, start.Add(4*time.Second), m.since(pod("b", "master"), start.Add(4*time.Second)))
}

// A probe that is older than the label changes nothing and requests another probe. A newer one corrects
// the label, unless the pod has changed since it was read.
func TestRepairRoles_NeedsAProbeAfterTheLastChange(t *testing.T) {
	start := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "paws",
			Name:      "redis-2",
			UID:       "a",
			Labels:    naming.Selector(env, naming.Redis),
		},
		Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{
				State: corev1.ContainerState{
					Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(start.Add(-time.Hour))},
				},
			},
		}},
	}
	pod.Labels[naming.LabelRole] = naming.RoleMaster
	api := fake.NewClientBuilder().WithScheme(scheme).WithObjects(pod).Build()
	r := &Reconciler{Client: api, Watcher: observer.NewWatcher(nil), now: func() time.Time { return start }}
	repaired := func(probed time.Time) (role string, requeue time.Duration) {
		s := probedScope(env, &observer.Snapshot{
			Report: health.Report{Time: probed, RedisMaster: "redis-1"},
			Redis:  redis.Facts{Servers: []redis.ServerFacts{{Name: "redis-2", Role: "slave"}}},
		})
		found, err := r.repairRoles(t.Context(), s)
		require.NoError(t, err)
		seen := &corev1.Pod{}
		require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(pod), seen))
		return seen.Labels[naming.LabelRole], found.requeue
	}
	role, requeue := repaired(start.Add(-100 * time.Millisecond))
	require.Equal(t, naming.RoleMaster, role)
	require.Equal(t, time.Second, requeue)

	read := &corev1.Pod{}
	require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(pod), read))
	role, requeue = repaired(start.Add(100 * time.Millisecond))
	require.Equal(t, naming.RoleReplica, role)
	require.Zero(t, requeue)

	done, err := r.labelRole(t.Context(), read, naming.RoleReplica)
	require.NoError(t, err)
	require.False(t, done, "it was read before the change")
}
