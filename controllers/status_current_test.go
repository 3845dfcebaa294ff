package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
)

// runningPods returns a pod for each member of the scope's probe, except the one that is gone. That of the pending one
// has no address.
func runningPods(s *scope, gone, pending string) []client.Object {
	var list []client.Object
	for _, m := range observer.StatusMembers(s.snapshot.Report) {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Namespace: s.env.Namespace, Name: m.Name, Labels: map[string]string{naming.LabelEnvironment: s.env.Name},
		}}
		if m.Name != pending {
			pod.Status.PodIP = "10.244.0.7"
		}
		if m.Name != gone {
			list = append(list, pod)
		}
	}
	return list
}

// The reconcile that had killed all PostgreSQL pods once wrote Ready True. On a busy machine that took 3 s, and so did
// the correction.
func TestStatus_IsNotReadyWithoutThePodsOfItsProbe(t *testing.T) {
	const lost = "Degraded MembersUnhealthy: patroni-1: has no address: its pod is not running"
	for name, c := range map[string]struct{ gone, pending, want string }{
		"nothing changed":        {want: "every member is healthy"},
		"a pod is gone":          {gone: "patroni-1", want: lost},
		"a new pod does not run": {pending: "patroni-1", want: lost},
		"an app was replaced":    {gone: "backend-x", want: "every member is healthy"},
	} {
		for _, when := range []string{"before", "after"} {
			t.Run(name+" "+when+" the phases", func(t *testing.T) {
				s := healthyScope()
				setStatus(s, nil)
				probe := s.snapshot
				api := fakeClient(t, append(runningPods(s, c.gone, c.pending), s.env)...).Build()
				r := &Reconciler{Client: api, Recorder: events.NewFakeRecorder(99), Watcher: observer.NewWatcher(nil)}
				if when == "before" {
					r.writeWorseStatus(t.Context(), s)
					require.Same(t, probe, s.snapshot, "the phases act on what was probed")
				} else {
					require.NoError(t, r.writeStatus(t.Context(), s, nil))
				}
				written := &v1alpha1.PawsEnvironment{}
				require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(s.env), written))
				require.Equal(t, c.want, meta.FindStatusCondition(written.Status.Conditions, v1alpha1.ConditionReady).Message)
				require.Equal(t, healthyScope().snapshot, probe, "the watcher's probe is not changed")
			})
		}
	}
}

func TestUpdated_PrefersAWorseProbe(t *testing.T) {
	frozen := healthyScope()
	frozen.degrade(naming.Postgres, v1alpha1.Unhealthy, v1alpha1.ReasonNoLeader, "does not answer")
	require.Same(t, frozen.snapshot, updated(*healthyScope().snapshot, frozen.snapshot, nil))
}
