package app

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// MayFailAgain reports whether a container has crashed within its first minute, and has not yet run clearly longer
// since. A worker has no port, so it is ready for a moment in each round of a crash loop.
func MayFailAgain(c corev1.ContainerStatus, now time.Time) bool {
	last := c.LastTerminationState.Terminated
	if !isCrash(last) || c.State.Running == nil {
		return false
	}
	lasted := last.FinishedAt.Sub(last.StartedAt.Time)
	return lasted < time.Minute && now.Sub(c.State.Running.StartedAt.Time) < lasted+5*time.Second
}

// isCrash reports whether a container has failed by itself. When its node stops, it ends by SIGTERM or SIGKILL, or the
// container runtime finds it gone, and calls the reason unknown.
func isCrash(end *corev1.ContainerStateTerminated) bool {
	const bySIGKILL, bySIGTERM = 137, 143
	if end == nil || end.Reason == "Unknown" {
		return false
	}
	return end.Reason == "OOMKilled" || !slices.Contains([]int32{0, bySIGKILL, bySIGTERM}, end.ExitCode)
}

// crashLoop describes the crash loop of an app without a health check, or returns "". One restart is no loop: many apps
// exit once, because their database is not ready.
func crashLoop(app v1alpha1.AppSpec, pod *corev1.Pod, now time.Time) string {
	if app.Once || app.Health.Path != HealthProcess || Container(app).HealthCheck != nil {
		return ""
	}
	for _, c := range pod.Status.ContainerStatuses {
		end := c.State.Terminated
		if MayFailAgain(c, now) {
			end = c.LastTerminationState.Terminated
		}
		if c.RestartCount > 1 && isCrash(end) {
			return fmt.Sprintf("keeps restarting; its last run ended with status %d", end.ExitCode)
		}
	}
	return ""
}
