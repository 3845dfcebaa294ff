package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/fault"
)

// After a kill had ended, a reconcile that read the environment from the cache once made ChaosActive True again.
func TestStatus_IsNotTurnedBackByALateCache(t *testing.T) {
	killing := healthyScope()
	killing.env.Status.Chaos = []v1alpha1.FaultStatus{{Name: "kill", State: v1alpha1.FaultPending}}
	setStatus(killing, nil)
	api := fakeClient(t, append(runningPods(killing, "patroni-1", ""), killing.env)...).Build()
	key, cached := client.ObjectKeyFromObject(killing.env), &v1alpha1.PawsEnvironment{}
	require.NoError(t, api.Get(t.Context(), key, cached))
	late := interceptor.NewClient(api, interceptor.Funcs{
		Get: func(_ context.Context, _ client.WithWatch, _ client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			cached.DeepCopyInto(o.(*v1alpha1.PawsEnvironment))
			return nil
		},
	})
	r := &Reconciler{Client: late, Recorder: events.NewFakeRecorder(99), Watcher: observer.NewWatcher(nil)}
	killing.faults = &fault.Plan{Statuses: []v1alpha1.FaultStatus{{Name: "kill", State: v1alpha1.FaultDone}}}
	require.NoError(t, r.writeStatus(t.Context(), killing, nil))

	env, err := r.readEnvironment(t.Context(), key)
	require.NoError(t, err)
	r.writeWorseStatus(t.Context(), probedScope(env, healthyScope().snapshot))
	require.NoError(t, api.Get(t.Context(), key, cached))
	require.True(t, meta.IsStatusConditionFalse(cached.Status.Conditions, v1alpha1.ConditionChaosActive))

	cached.Spec.Chaos = []v1alpha1.FaultSpec{{Name: "next"}}
	require.NoError(t, api.Update(t.Context(), cached))
	env, err = r.readEnvironment(t.Context(), key)
	require.NoError(t, err)
	require.Len(t, env.Spec.Chaos, 1, "a later change by somebody else is read")
}
