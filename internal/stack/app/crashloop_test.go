package app

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

func TestVerdict_FindsAWorkerInACrashLoopUnhealthy(t *testing.T) {
	at := func(second int64) metav1.Time { return metav1.NewTime(time.Unix(second, 0)) }
	ran := func(seconds int64, status int32, reason string) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
			StartedAt: at(-seconds), FinishedAt: at(0), ExitCode: status, Reason: reason,
		}}
	}
	crash := ran(3, 1, "Error")
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at(0)}}
	for name, c := range map[string]struct {
		last, state corev1.ContainerState
		restarts    int32
		now         int64
		want        v1alpha1.Health
	}{
		"between two crashes":        {crash, running, 2, 2, v1alpha1.Unhealthy},
		"just after a crash":         {crash, crash, 2, 2, v1alpha1.Unhealthy},
		"out of memory":              {ran(3, 137, "OOMKilled"), running, 2, 2, v1alpha1.Unhealthy},
		"it has outlasted its crash": {crash, running, 2, 8, v1alpha1.Healthy},
		"one crash":                  {crash, running, 1, 2, v1alpha1.Healthy},
		"a crash after a long run":   {ran(600, 1, "Error"), running, 2, 2, v1alpha1.Healthy},
		"it exits after each batch":  {ran(3, 0, "Completed"), running, 2, 2, v1alpha1.Healthy},
		"its node was stopped":       {ran(30, 143, "Error"), running, 2, 2, v1alpha1.Healthy},
		"its node was killed":        {ran(30, 255, "Unknown"), running, 2, 2, v1alpha1.Healthy},
	} {
		worker := v1alpha1.AppSpec{Name: "worker", Health: v1alpha1.AppHealthSpec{Path: HealthProcess}}
		pod := &corev1.Pod{Status: corev1.PodStatus{
			PodIP:      "10.244.0.7",
			Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
			ContainerStatuses: []corev1.ContainerStatus{
				{Name: containerName, RestartCount: c.restarts, LastTerminationState: c.last, State: c.state},
			},
		}}
		facts := NewProber().Probe(t.Context(), worker, []Target{TargetOf(worker, pod, at(c.now).Time)}, time.Second)
		require.Equal(t, c.want, Verdict(worker, facts).Health, name)
	}
}
