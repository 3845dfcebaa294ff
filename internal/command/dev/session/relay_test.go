package session

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	k8stesting "k8s.io/client-go/testing"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
)

func TestRelays_ReplaceOneThatWasLeftBehind(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "shop"}}
	env.Spec.Apps = []v1alpha1.AppSpec{{Name: "web", Port: 80}}
	api := fake.NewSimpleClientset(relayPod(env, env.Spec.Apps[0], "old"))
	phase := corev1.PodRunning
	api.PrependReactor("create", "pods", func(action k8stesting.Action) (bool, runtime.Object, error) {
		action.(k8stesting.CreateAction).GetObject().(*corev1.Pod).Status.Phase = phase
		return false, nil, nil
	})
	r := relays{client: &kube.Client{Kube: api}, env: env, image: "new"}
	require.NoError(t, r.Start(t.Context(), "web"))
	pod, err := api.CoreV1().Pods("shop").Get(t.Context(), "web-local", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "new", pod.Spec.Containers[0].Image)
	require.ErrorContains(t, r.Start(t.Context(), "api"), "no app api")
	phase = corev1.PodFailed
	require.ErrorContains(t, r.Start(t.Context(), "web"), "the relay of web ended")
}
