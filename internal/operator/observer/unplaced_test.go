package observer

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/health"
)

func TestExplainUnplaced_NamesTheReasonOfTheScheduler(t *testing.T) {
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "patroni-2"},
		Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{
			Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable,
			Message: "0/1 nodes are available: 1 Insufficient cpu.",
		}}},
	}
	o := &Observer{Reader: fake.NewClientBuilder().WithObjects(pod).Build()}
	report := &health.Report{Components: []health.Component{{Members: []health.Member{
		{Name: "patroni-1", Health: v1alpha1.Unhealthy, Message: "does not answer"},
		{Name: "patroni-2", Health: v1alpha1.Unhealthy, Message: "has no address: its pod is not running"},
	}}}}
	require.NoError(t, o.explainUnplaced(t.Context(), "paws", report))
	require.Equal(t, "does not answer", report.Components[0].Members[0].Message)
	require.Contains(t, report.Components[0].Members[1].Message, "no node has enough free CPU")
}
