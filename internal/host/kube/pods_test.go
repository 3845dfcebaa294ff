package kube

import (
	"context"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/naming"
)

// withRelay returns the client of a cluster with the app web, and a relay whose name comes before that of its pod.
func withRelay(serves corev1.ConditionStatus) *Client {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "shop"}}
	relay := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web-local", Labels: naming.PodLabels(env, "web")},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "relay"}}},
	}
	relay.Labels[naming.LabelRelay] = "true"
	relay.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: serves}}
	own := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "shop", Name: "web-z", Labels: naming.PodLabels(env, "web"),
			OwnerReferences: []metav1.OwnerReference{{Kind: "ReplicaSet", Controller: new(true)}},
		},
		Spec:   corev1.PodSpec{Containers: []corev1.Container{{Name: "app"}}},
		Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
	}
	deployment := &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"},
		Status:     appsv1.DeploymentStatus{Replicas: 1, UpdatedReplicas: 1, AvailableReplicas: 1},
	}
	return &Client{Kube: fake.NewSimpleClientset(relay, own, deployment)}
}

// Drills wait until all pods are ready, and the relay of a killed 'pawskind dev' never is.
func TestSelect_LeavesOutAnIdleRelay(t *testing.T) {
	c := withRelay(corev1.ConditionFalse)
	list, err := c.Select(t.Context(), "shop", "")
	require.NoError(t, err)
	require.Len(t, list, 1)
	require.Equal(t, "web-z", list[0].Name)
	require.Nil(t, newDiagnosis(c, "shop").rootCause(t.Context()))
}

func TestRestart_DoesNotWaitForARelay(t *testing.T) {
	c := withRelay(corev1.ConditionTrue)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	require.NoError(t, c.Restart(ctx, "shop", "web", progress.New(io.Discard, progress.Style{})))
	require.NoError(t, c.awaitOnly(ctx, "shop", "web", func(pod corev1.PodSpec) bool {
		return pod.Containers[0].Name == "app"
	}))
}
