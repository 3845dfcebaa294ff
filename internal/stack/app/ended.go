package app

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// Done reports whether an app has done its work and will not start again. A server with a published port never has.
func Done(app v1alpha1.AppSpec, pod *corev1.Pod) bool {
	return Finished(app, pod) || exitedCleanly(app, pod) && (app.Once || app.Expose == nil)
}

// exitedCleanly reports whether an app has ended by itself with status 0, and will not start again.
func exitedCleanly(app v1alpha1.AppSpec, pod *corev1.Pod) bool {
	end := end(app, pod)
	return end != nil && end.ExitCode == 0 && app.Container.Restart != v1alpha1.RestartAlways && !EndedWithNode(pod)
}

// ServerEnded is the message about an app with a published port that has ended without an error.
const ServerEnded = "ended with status 0, so nothing answers at its port"

// failure returns how an app ended, or "" if it runs or has done its work.
func failure(app v1alpha1.AppSpec, pod *corev1.Pod) string {
	switch end := end(app, pod); {
	case end == nil || Done(app, pod):
		return ""
	case exitedCleanly(app, pod):
		return ServerEnded
	default:
		return fmt.Sprintf("ended with status %d", end.ExitCode)
	}
}

func end(app v1alpha1.AppSpec, pod *corev1.Pod) *corev1.ContainerStateTerminated {
	if app.Container == nil {
		return nil
	}
	own, _ := statuses(pod)
	return own.State.Terminated
}

// AnnotationEnded has the time at which the app in a pod ended while its node ran on. The status of the pod cannot show
// that for long: it keeps only the last end of the pause container, and dates an end that was missed at the node's
// return.
const AnnotationEnded = "paws360.io/ended"

// shutdownSpread is how much earlier than the pause container an app can end when their node shuts down.
const shutdownSpread = 15 * time.Second

// EndToNote returns the value that a pod's AnnotationEnded lacks, and from when it is certain. The value is "" if there
// is nothing to note.
func EndToNote(pod *corev1.Pod) (value string, certain time.Time) {
	own, pause := statuses(pod)
	end := own.State.Terminated
	if end == nil || pause.State.Running == nil || isNoted(pod, end) || EndedWithNode(pod) {
		return "", time.Time{}
	}
	return noteOf(end), end.FinishedAt.Add(shutdownSpread)
}

// EndedWithNode reports whether the app in a pod has ended because its node shut down, and has not started since. That
// is assumed if the pause container has ended, too, unless the app is known to have ended by itself.
func EndedWithNode(pod *corev1.Pod) bool {
	own, pause := statuses(pod)
	end, shutdown := own.State.Terminated, cmp.Or(pause.State.Terminated, pause.LastTerminationState.Terminated)
	return end != nil && shutdown != nil && !end.StartedAt.After(shutdown.FinishedAt.Time) && !isNoted(pod, end)
}

func isNoted(pod *corev1.Pod, end *corev1.ContainerStateTerminated) bool {
	return pod.Annotations[AnnotationEnded] == noteOf(end)
}

func noteOf(end *corev1.ContainerStateTerminated) string {
	return end.FinishedAt.UTC().Format(time.RFC3339)
}

// statuses returns those of the app's container and of the pause container. They are empty if the pod has none.
func statuses(pod *corev1.Pod) (own, pause corev1.ContainerStatus) {
	for _, c := range pod.Status.ContainerStatuses {
		switch c.Name {
		case containerName:
			own = c
		case pauseName, formerPauseName:
			pause = c
		}
	}
	return own, pause
}

// Interrupted reports whether an app has ended with its node, and kubelet will not start it again. When a node returns,
// kubelet starts all containers but those with the policy OnFailure that have exited with status 0.
func Interrupted(app v1alpha1.AppSpec, pod *corev1.Pod) bool {
	end := end(app, pod)
	return end != nil && end.ExitCode == 0 && app.Container.Restart != v1alpha1.RestartNever && EndedWithNode(pod)
}

// NeedsNewPod reports whether an app that had ended before its node stopped needs a new pod to start again. Kubelet
// starts one with the restart policy "no" by itself, but until then an earlier failure would pass for a new one.
func NeedsNewPod(app v1alpha1.AppSpec, pod *corev1.Pod) bool {
	if Container(app).Restart == v1alpha1.RestartNever {
		return failure(app, pod) != "" && !EndedWithNode(pod)
	}
	return exitedCleanly(app, pod)
}
