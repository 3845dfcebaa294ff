package pods

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/stack/health"
)

func TestUnschedulable(t *testing.T) {
	for message, want := range map[string]string{
		"0/1 nodes are available: 1 Insufficient cpu. preemption: 0/1 nodes are available: " +
			"1 No preemption victims found for incoming pod.": "no node has enough free CPU. ",
		"0/3 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, " +
			"2 Insufficient memory.": "no node has enough free memory. ",
		"0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.": "disk",
		"0/1 nodes are available: 1 Too many pods.":                                                      "number of pods",
		`persistentvolumeclaim "data" not found. preemption: not helpful`: "no node can run it: " +
			`persistentvolumeclaim "data" not found.`,
		"": "no node can run it",
	} {
		t.Run(message, func(t *testing.T) {
			pod := &corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{
				Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: "Unschedulable", Message: message,
			}}}}
			require.Contains(t, Unschedulable(pod), want)
			require.Equal(t, Unschedulable(pod), Waiting(pod))
		})
	}
	placed := corev1.PodCondition{Type: corev1.PodScheduled, Status: corev1.ConditionTrue}
	require.Empty(t, Unschedulable(&corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{placed}}}))
}

// The status shortens messages, which must not cut off the next step.
func TestUnschedulable_FitsIntoTheStatus(t *testing.T) {
	for _, o := range obstacles {
		require.LessOrEqual(t, len(o.text), health.MaxForeign)
	}
}
