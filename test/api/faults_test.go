package api

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/agent/faults/inject"
	"github.com/paws360/pawskind/internal/agent/faults/watch"
	"github.com/paws360/pawskind/internal/stack/fault"
)

func TestWrongFaultsAreRefused(t *testing.T) {
	ns := namespace(t)
	type spec = v1alpha1.FaultSpec
	const kill, freeze = v1alpha1.FaultKill, v1alpha1.FaultFreeze
	second := &metav1.Duration{Duration: time.Second}
	for name, c := range map[string]struct {
		fault v1alpha1.FaultSpec
		want  string
	}{
		"unknown kind":   {spec{Name: "f", Kind: "Explode", Target: "etcd"}, "Unsupported value"},
		"unknown target": {spec{Name: "f", Kind: kill, Target: "mysql/leader"}, "should match"},
		"more than a target": {
			spec{Name: "f", Kind: kill, Target: "etcd/1; reboot"}, "should match",
		},
		"invalid name": {spec{Name: "No Name", Kind: kill, Target: "etcd"}, "should match"},
		"a kill with a duration": {
			spec{Name: "f", Kind: kill, Target: "etcd", Duration: second}, "done once and have no duration",
		},
		"peers of a freeze": {
			spec{Name: "f", Kind: freeze, Target: "etcd", From: []string{"redis"}}, "from is for a Partition only",
		},
		"all processes of a freeze": {
			spec{Name: "f", Kind: freeze, Target: "etcd", AllProcesses: true}, "allProcesses is for a Crash only",
		},
		"direction of a freeze": {
			spec{Name: "f", Kind: freeze, Target: "etcd", Direction: v1alpha1.DirectionIn}, "direction is for a Partition only",
		},
		"CPU of a kill": {
			spec{Name: "f", Kind: kill, Target: "etcd", CPUPercent: ptr(int32(5))}, "cpuPercent is for a Throttle only",
		},
		"delay of a kill": {spec{Name: "f", Kind: kill, Target: "etcd", Delay: second}, "delay is for a Delay or a Lag only"},
		"silence of a replica": {
			spec{Name: "f", Kind: v1alpha1.FaultSilence, Target: "redis/replica"}, "postgres/leader or redis/master",
		},
		"lag of Redis": {spec{Name: "f", Kind: v1alpha1.FaultLag, Target: "redis/replicas"}, "a replica of PostgreSQL"},
	} {
		t.Run(name, func(t *testing.T) {
			env := environment(ns)
			env.Spec.Chaos = []v1alpha1.FaultSpec{c.fault}
			require.ErrorContains(t, k8s.Create(t.Context(), env, client.DryRunAll), c.want)
		})
	}
}

func TestFaultTargets_AreValid(t *testing.T) {
	ns := namespace(t)
	for _, target := range fault.Targets() {
		env := environment(ns)
		env.Spec.Chaos = []v1alpha1.FaultSpec{{Name: "f", Kind: v1alpha1.FaultFreeze, Target: target}}
		require.NoError(t, k8s.Create(t.Context(), env, client.DryRunAll), target)
	}
}

func TestAFaultCannotBeChanged(t *testing.T) {
	env := environment(namespace(t))
	env.Spec.Chaos = []v1alpha1.FaultSpec{{Name: "f", Kind: v1alpha1.FaultKill, Target: "etcd/1"}}
	require.NoError(t, k8s.Create(t.Context(), env))
	env.Spec.Chaos[0].Target = "etcd/2"
	require.ErrorContains(t, k8s.Update(t.Context(), env, client.DryRunAll), "a fault cannot be changed")
	env.Spec.Chaos = nil
	require.NoError(t, k8s.Update(t.Context(), env, client.DryRunAll), "it can be removed")
}

// The reconciler of these tests runs without --local.
func TestFaults_AreRefusedUnlessClusterIsLocal(t *testing.T) {
	env := environment(namespace(t))
	env.Spec.Chaos = []v1alpha1.FaultSpec{{Name: "f", Kind: v1alpha1.FaultKill, Target: "etcd/1"}}
	require.NoError(t, k8s.Create(t.Context(), env))
	condition(t, env.Namespace, v1alpha1.ConditionChaosActive, v1alpha1.ReasonFaultsRefused)
	require.True(t, get(t, env.Namespace, "local", env))
	require.Equal(t, v1alpha1.FaultRefused, env.Status.Chaos[0].State)
}

// fakeInjector records the wanted faults and reports them as active.
type fakeInjector struct{ want []inject.Fault }

func (h *fakeInjector) Reconcile(_ context.Context, want []inject.Fault) []inject.Status {
	h.want = want
	var statuses []inject.Status
	for _, f := range want {
		statuses = append(statuses, inject.Status{ID: f.ID, State: inject.StateActive, Since: time.Now()})
	}
	return statuses
}

// The agent injects the faults that are declared for its node and reports them in its part of the
// status. It undoes them when they are no longer declared or their duration has ended.
func TestWatcher_InjectsAndReportsFaults(t *testing.T) {
	env := environment(namespace(t))
	env.Spec.Suspend = true // the operator ignores it
	env.Spec.Chaos = []v1alpha1.FaultSpec{
		{Name: "f", Kind: v1alpha1.FaultFreeze, Target: "etcd/1", Duration: &metav1.Duration{Duration: time.Minute}},
	}
	require.NoError(t, k8s.Create(t.Context(), env))
	now := metav1.NewMicroTime(time.Now())
	ends := metav1.NewMicroTime(now.Add(time.Minute))
	base := env.DeepCopy()
	env.Status.Chaos = []v1alpha1.FaultStatus{{
		Name: "f", Kind: v1alpha1.FaultFreeze, Target: "etcd/1", State: v1alpha1.FaultPending, StartedAt: &now, EndsAt: &ends,
		Pods: []v1alpha1.FaultPod{
			{Name: "etcd-1", UID: "u1", Node: "here", Container: "etcd"},
			{Name: "etcd-2", UID: "u2", Node: "there", Container: "etcd"},
		},
	}}
	require.NoError(t, k8s.Status().Patch(t.Context(), env, client.MergeFrom(base)))

	clock := now.Time
	h := &fakeInjector{}
	watcher := &watch.Watcher{Client: k8s, Node: "here", Injector: h, Now: func() time.Time { return clock }}
	reported := func() []v1alpha1.AgentStatus {
		_, err := watcher.Reconcile(t.Context(), reconcile.Request{})
		require.NoError(t, err)
		require.True(t, get(t, env.Namespace, "local", env))
		return env.Status.Agents
	}
	agents := reported()
	require.Len(t, agents, 1)
	require.Equal(t, "here", agents[0].Node)
	require.Equal(t, "f/etcd-1", agents[0].Faults[0].ID)
	require.Equal(t, v1alpha1.FaultActive, agents[0].Faults[0].State)
	require.Equal(t, "etcd", h.want[0].Process)
	require.Len(t, env.Status.Chaos, 1, "the operator's part is unchanged")

	clock = ends.Time
	require.Empty(t, reported(), "expired, without help of the operator")
	require.Empty(t, h.want)
}
