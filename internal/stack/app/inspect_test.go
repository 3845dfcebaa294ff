package app

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

func TestReadinessEndpoint_IsThatOfTheProbeInUse(t *testing.T) {
	probe := func(path string) *corev1.Probe {
		request := &corev1.HTTPGetAction{Path: path, Port: intstr.FromString("http")}
		return &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: request}}
	}
	pod := &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodRunning}}
	pod.Spec.Containers = []corev1.Container{{
		ReadinessProbe: probe("/ready"), StartupProbe: probe("/started"),
		Ports: []corev1.ContainerPort{{Name: "http", ContainerPort: 8080}},
	}}
	port, path := ReadinessEndpoint(pod)
	require.Equal(t, []string{"8080", "/ready"}, []string{port, path})

	started := false
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Started: &started}}
	_, path = ReadinessEndpoint(pod)
	require.Equal(t, "/started", path)

	pod.Status.Phase = corev1.PodPending
	port, _ = ReadinessEndpoint(pod)
	require.Empty(t, port)
}
