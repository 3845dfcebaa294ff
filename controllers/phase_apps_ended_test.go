package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// The node is down for an hour. It has missed the end of the pause container, and dates that at its return.
func TestHandleEnded_ReplacesOnlyWhatWasNotSeenToEndByItself(t *testing.T) {
	end := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	endedAt := func(at time.Time) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{FinishedAt: metav1.NewTime(at)}}
	}
	for name, c := range map[string]struct {
		nodeRanOn, requeue time.Duration
		replaced           bool
	}{
		"a server at the shutdown": {2 * time.Second, 13 * time.Second, true},
		"a script before it":       {15 * time.Second, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			env := &v1alpha1.PawsEnvironment{Namespace: "paws", Name: "paws360"}
			spec := v1alpha1.AppSpec{Name: "web", Container: &v1alpha1.AppContainerSpec{Restart: v1alpha1.RestartOnFailure}}
			pod := &corev1.Pod{Namespace: "paws", Name: "web-x", Labels: naming.Selector(env, "web")}
			pod.Status.ContainerStatuses = []corev1.ContainerStatus{
				{Name: "app", State: endedAt(end)},
				{Name: "pause", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
			}
			api, now := fake.NewClientBuilder().WithObjects(pod).Build(), end.Add(c.nodeRanOn)
			r := &Reconciler{Client: api, now: func() time.Time { return now }}
			found, err := r.handleEnded(t.Context(), env, spec)
			require.NoError(t, err)
			require.Equal(t, c.requeue, found.requeue)

			now = end.Add(time.Hour)
			require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(pod), pod))
			pod.Status.ContainerStatuses[1].LastTerminationState = endedAt(now)
			require.NoError(t, api.Status().Update(t.Context(), pod))
			_, err = r.handleEnded(t.Context(), env, spec)
			require.NoError(t, err)
			require.Equal(t, c.replaced, apierrors.IsNotFound(api.Get(t.Context(), client.ObjectKeyFromObject(pod), pod)))
		})
	}
}

// Without its pod, a job would run again.
func TestHandleEnded_KeepsAFinishedJobWithAnInjectedSidecar(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{Namespace: "paws", Name: "paws360"}
	spec := v1alpha1.AppSpec{Name: "migrate", Once: true, Container: &v1alpha1.AppContainerSpec{}}
	pod := &corev1.Pod{Namespace: "paws", Name: "migrate-x", Labels: naming.Selector(env, "migrate")}
	ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", State: ended}, {Name: "proxy", State: ended}}
	api := fake.NewClientBuilder().WithObjects(pod).Build()

	_, err := (&Reconciler{Client: api, now: time.Now}).handleEnded(t.Context(), env, spec)
	require.NoError(t, err)
	require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(pod), pod))
}
