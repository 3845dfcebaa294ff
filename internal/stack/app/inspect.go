package app

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/internal/stack/pods"
)

// Inspection is the state of an app for somebody who debugs it.
type Inspection struct {
	Name string         `json:"name"`
	Pods []InspectedPod `json:"pods"`
}

// InspectedPod is a pod of an app.
type InspectedPod struct {
	Name     string    `json:"name"`
	Phase    string    `json:"phase"`
	Ready    bool      `json:"ready"`
	Restarts int32     `json:"restarts"`
	Started  time.Time `json:"started,omitzero"`
	Image    string    `json:"image"`
	// Waiting is why the container does not run, and LastEnd why it ended before.
	Waiting string `json:"waiting,omitempty"`
	LastEnd string `json:"lastEnd,omitempty"`
	// Readiness is the answer of the app's readiness endpoint.
	Readiness string `json:"readiness,omitempty"`
}

// Inspect returns the state of a pod, without the answer of its readiness endpoint.
func Inspect(pod *corev1.Pod) InspectedPod {
	inspected := InspectedPod{
		Name: pod.Name, Phase: string(pod.Status.Phase), Ready: pods.IsReady(pod), Image: pod.Spec.Containers[0].Image,
	}
	for _, c := range pod.Status.ContainerStatuses {
		inspected.Restarts += c.RestartCount
		if c.State.Running != nil {
			inspected.Started = c.State.Running.StartedAt.UTC()
		}
		if c.State.Waiting != nil {
			inspected.Waiting = c.State.Waiting.Reason + ": " + c.State.Waiting.Message
		}
		if end := c.LastTerminationState.Terminated; end != nil {
			inspected.LastEnd = fmt.Sprintf(
				"%s, status %d, at %s", end.Reason, end.ExitCode, end.FinishedAt.UTC().Format(time.RFC3339))
		}
	}
	return inspected
}

// ReadinessEndpoint returns the port and the path that decide whether a pod is ready. The port is empty if no HTTP
// request can tell.
func ReadinessEndpoint(pod *corev1.Pod) (port, path string) {
	container := pod.Spec.Containers[0]
	probe := container.ReadinessProbe
	if status := pod.Status.ContainerStatuses; len(status) > 0 && !ptr.Deref(status[0].Started, true) {
		probe = container.StartupProbe
	}
	if probe == nil || probe.HTTPGet == nil || pod.Status.Phase != corev1.PodRunning {
		return "", ""
	}
	port = probe.HTTPGet.Port.String()
	for _, p := range container.Ports {
		if p.Name == port {
			port = fmt.Sprint(p.ContainerPort)
		}
	}
	return port, probe.HTTPGet.Path
}
