package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/pki"
)

func redisPodSpec(tls bool) corev1.PodSpec {
	if tls {
		return corev1.PodSpec{Volumes: []corev1.Volume{{Name: pki.Redis}}}
	}
	return corev1.PodSpec{}
}

func TestSwitchTLS(t *testing.T) {
	for name, c := range map[string]struct {
		podsTLS, templateTLS bool
		generation, observed int64
		switching            bool
		left                 int
	}{
		"deletes all pods once Kubernetes knows the new template": {
			templateTLS: true, generation: 2, observed: 2, switching: true, left: 0,
		},
		"waits until Kubernetes has observed the template": {
			templateTLS: true, generation: 2, observed: 1, switching: true, left: 2,
		},
		"waits for the new template":          {generation: 2, observed: 2, switching: true, left: 2},
		"does nothing when all pods have TLS": {podsTLS: true, templateTLS: true, left: 2},
	} {
		t.Run(name, func(t *testing.T) {
			env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
			env.Spec.Redis.TLS = true
			var objects []*corev1.Pod
			for _, component := range []string{naming.Redis, naming.Sentinel} {
				objects = append(objects, &corev1.Pod{
					ObjectMeta: metav1.ObjectMeta{
						Namespace: "paws", Name: naming.Member(component, 1), Labels: naming.Selector(env, component),
					},
					Spec: redisPodSpec(c.podsTLS),
				})
			}
			api := fakeClient(t, env, objects[0], objects[1]).Build()
			r := &Reconciler{Client: api, Recorder: events.NewFakeRecorder(5), Observer: observer.New(nil, nil)}
			set := &appsv1.StatefulSet{
				ObjectMeta: metav1.ObjectMeta{Generation: c.generation},
				Spec:       appsv1.StatefulSetSpec{Template: corev1.PodTemplateSpec{Spec: redisPodSpec(c.templateTLS)}},
				Status:     appsv1.StatefulSetStatus{ObservedGeneration: c.observed},
			}
			switching, _, err := r.switchTLS(t.Context(), &scope{env: env}, set, set)
			require.NoError(t, err)
			require.Equal(t, c.switching, switching)
			left := &corev1.PodList{}
			require.NoError(t, api.List(t.Context(), left))
			require.Len(t, left.Items, c.left)
		})
	}
}

func TestMasterLast(t *testing.T) {
	pod := func(name string) corev1.Pod { return corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name}} }
	list := []corev1.Pod{pod("sentinel-1"), pod("redis-1"), pod("redis-2")}
	require.Equal(t, []string{"sentinel-1", "redis-2", "redis-1"}, masterLast(list, "redis-1"))
	require.Equal(t, []string{"sentinel-1", "redis-1", "redis-2"}, masterLast(list, ""))
}
