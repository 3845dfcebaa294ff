package app

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

func TestInterrupted_TellsAShutdownFromFinishedWork(t *testing.T) {
	const shutdown = 1000
	ran := func(from, to int64, status int32) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
			StartedAt: metav1.NewTime(time.Unix(from, 0)), FinishedAt: metav1.NewTime(time.Unix(to, 0)), ExitCode: status,
		}}
	}
	const onFailure, never, unnoted = v1alpha1.RestartOnFailure, v1alpha1.RestartNever, 0
	for name, c := range map[string]struct {
		restart               v1alpha1.RestartPolicy
		app                   corev1.ContainerState
		noted                 int64
		interrupted, finished bool
	}{
		"a server that exits cleanly":        {onFailure, ran(1, shutdown-2, 0), unnoted, true, false},
		"its pause container has ended late": {onFailure, ran(1, shutdown-30, 0), unnoted, true, false},
		"the note is of an earlier run":      {onFailure, ran(20, shutdown-30, 0), 10, true, false},
		"kubelet restarts after an error":    {onFailure, ran(1, shutdown, 143), unnoted, false, false},
		"and also with the policy no":        {never, ran(1, shutdown, 0), unnoted, false, false},
		"a script that ended long before":    {onFailure, ran(1, 10, 0), 10, false, true},
		"a script that ran afterwards":       {onFailure, ran(shutdown+20, shutdown+30, 0), unnoted, false, true},
	} {
		app := v1alpha1.AppSpec{Container: &v1alpha1.AppContainerSpec{Restart: c.restart}}
		pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{Name: containerName, State: c.app}, {Name: pauseName, LastTerminationState: ran(1, shutdown, 0)},
		}}}
		if c.noted != unnoted {
			pod.Annotations = map[string]string{AnnotationEnded: time.Unix(c.noted, 0).UTC().Format(time.RFC3339)}
		}
		require.Equal(t, c.interrupted, Interrupted(app, pod), name)
		require.Equal(t, c.finished, TargetOf(app, pod, time.Time{}).Finished, name)
	}
}

// A sidecar that has restarted says nothing about the node. If it did, a finished script would run again.
func TestEndedWithNode_ReadsOnlyThePauseContainer(t *testing.T) {
	ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{}}
	for restarted, want := range map[string]bool{"pause": true, "keeper": true, "proxy": false} {
		pod := &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
			{Name: containerName, State: ended}, {Name: restarted, LastTerminationState: ended},
		}}}
		require.Equal(t, want, EndedWithNode(pod), restarted)
	}
}
