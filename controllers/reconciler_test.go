package controllers

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/health"
)

func fakeClient(t *testing.T, objects ...client.Object) *fake.ClientBuilder {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	require.NoError(t, v1alpha1.AddToScheme(scheme))
	return fake.NewClientBuilder().
		WithScheme(scheme).
		WithObjects(objects...).
		WithStatusSubresource(&v1alpha1.PawsEnvironment{})
}

// probedScope is a reconcile after the first probe.
func probedScope(env *v1alpha1.PawsEnvironment, snapshot *observer.Snapshot) *scope {
	return &scope{env: env, result: result{snapshot: snapshot}}
}

func TestRunPhases_BlockedErrorEndsTheReconcile(t *testing.T) {
	first := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "first", UID: "a"}}
	second := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "second", UID: "b"}}
	api := fakeClient(t, first, second).Build()
	r := &Reconciler{Client: api, Direct: api, applier: newApplier(api)}
	err := r.runPhases(t.Context(), &scope{env: second})
	var blocked *blockedError
	require.ErrorAs(t, err, &blocked)
	require.Equal(t, v1alpha1.ReasonNamespaceOccupied, blocked.reason)
	require.EqualError(t, err, "observe: the namespace belongs to environment first: use another namespace",
		"no later phase ran")
}

func TestRequeueAfter_ShortestWaitWins(t *testing.T) {
	s := &scope{}
	for _, c := range []struct{ ask, want time.Duration }{
		{2 * time.Second, 2 * time.Second}, {time.Second, time.Second}, {time.Hour, time.Second},
	} {
		s.requeueAfter(c.ask)
		require.Equal(t, c.want, s.requeue)
	}
}

// An app's health answer of 64 KiB once made a message that the API server refuses, and
// the environment was not reconciled any more.
func TestWriteWorseStatus_ContinuesWhenTheStatusCannotBeWritten(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	ready := &scope{env: env}
	ready.set(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonReady, "")
	refuse := true
	api := fakeClient(t, env).WithInterceptorFuncs(interceptor.Funcs{
		SubResourcePatch: func(
			ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch,
			opts ...client.SubResourcePatchOption,
		) error {
			if refuse {
				return errors.New("Too long: may not be more than 32768 bytes")
			}
			return c.SubResource(sub).Patch(ctx, o, p, opts...)
		},
	}).Build()
	r := &Reconciler{Client: api, Recorder: events.NewFakeRecorder(99), Watcher: observer.NewWatcher(nil)}
	s := probedScope(env, &observer.Snapshot{Report: health.Report{Components: []health.Component{
		{Name: naming.Etcd, Health: v1alpha1.Unhealthy, Reason: v1alpha1.ReasonQuorumLost},
	}}})
	r.writeWorseStatus(t.Context(), s)
	refuse = false
	require.NoError(t, r.writeStatus(t.Context(), s, nil), "the end of the reconcile writes it")
	written := &v1alpha1.PawsEnvironment{}
	require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(env), written))
	require.NotEmpty(t, written.Status.Conditions)
}

// An environment in the namespace default, with an app named kubernetes, once took over the
// API server's Service.
func TestApply_RefusesObjectsOfOthers(t *testing.T) {
	theirs := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "database"}}
	restored := &corev1.Service{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "restored", Labels: map[string]string{naming.LabelEnvironment: "paws360"},
	}}
	a := newApplier(fakeClient(t, theirs, restored).Build())
	service := func(name string) *coreac.ServiceApplyConfiguration {
		return coreac.Service(name, "default").WithSpec(coreac.ServiceSpec().WithSelector(map[string]string{"a": "b"}))
	}
	_, err := a.apply(t.Context(), service("database"))
	require.ErrorContains(t, err, "Service database exists and does not belong to the environment")
	for _, name := range []string{"new", "restored", "new"} {
		_, err = a.apply(t.Context(), service(name))
		require.NoError(t, err, name)
	}
}

func TestKill_DeletesTheOperatorsPodInItsOwnNamespace(t *testing.T) {
	operator := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: defaultNamespace, Name: "pawskind-manager-1", UID: "a"},
	}
	r := &Reconciler{Client: fakeClient(t, operator).Build()}
	target := v1alpha1.FaultPod{Name: operator.Name, UID: "a"}
	require.NoError(t, r.kill(t.Context(), []corev1.Pod{*operator}, target))
	require.Error(t, r.Get(t.Context(), client.ObjectKeyFromObject(operator), &corev1.Pod{}))
	require.NoError(t, r.kill(t.Context(), nil, target), "a pod that is gone needs nothing")
}
