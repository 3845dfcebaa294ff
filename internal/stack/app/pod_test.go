package app

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// containerOf returns the pod of an app with this container, as the API server would store it.
func containerOf(t *testing.T, app v1alpha1.AppSpec) corev1.PodSpec {
	t.Helper()
	app.Name, app.Image = "web", "web:1"
	deployment := Deployment(environmentOf(app), app, StartConfig{PauseImage: "manager:1"})
	content, err := json.Marshal(deployment.Spec.Template.Spec)
	require.NoError(t, err)
	var spec corev1.PodSpec
	require.NoError(t, json.Unmarshal(content, &spec))
	return spec
}

func TestContainer_AddsNothing(t *testing.T) {
	spec := containerOf(t, v1alpha1.AppSpec{
		Port: 8000, DependsOn: []string{"postgres"},
		Health:    v1alpha1.AppHealthSpec{Path: HealthTCP, ReadinessPath: HealthProcess, LivenessPath: HealthProcess},
		Container: &v1alpha1.AppContainerSpec{Restart: v1alpha1.RestartAlways, Variables: "web-variables"},
	})
	require.Len(t, spec.Containers, 1)
	web := spec.Containers[0]
	require.Empty(t, web.Env)
	require.Equal(t, "web-variables", web.EnvFrom[0].SecretRef.Name)
	require.Empty(t, web.VolumeMounts)
	require.Nil(t, web.LivenessProbe)
	require.Nil(t, web.ReadinessProbe)
	require.Nil(t, web.StartupProbe)
	require.Nil(t, web.SecurityContext.RunAsUser, "the image decides")
	require.False(t, *web.SecurityContext.ReadOnlyRootFilesystem)
	require.Nil(t, spec.SecurityContext.FSGroup, "kubelet would change the owners of mounted sources")
}

func TestContainer_KeepsThePodOfAnAppThatHasEnded(t *testing.T) {
	app := v1alpha1.AppSpec{Container: &v1alpha1.AppContainerSpec{Restart: v1alpha1.RestartOnFailure}}
	spec := containerOf(t, app)
	require.Equal(t, corev1.ContainerRestartPolicyOnFailure, *spec.Containers[0].RestartPolicy)
	require.Equal(t, pauseName, spec.Containers[1].Name)
	require.Equal(t, "manager:1", spec.Containers[1].Image)

	ended := func(status int32) *corev1.Pod {
		return &corev1.Pod{Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{
			Name: containerName, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: status}},
		}}}}
	}
	require.True(t, TargetOf(app, ended(0), time.Time{}).Finished)
	require.Equal(t, "ended with status 3", TargetOf(app, ended(3), time.Time{}).Waiting)

	app.Expose = &v1alpha1.ExposeSpec{NodePort: 30080}
	require.Equal(t, Target{Waiting: ServerEnded}, TargetOf(app, ended(0), time.Time{}), "a server never finishes")
}

func TestContainer_ChecksHealthWithoutRestarts(t *testing.T) {
	spec := containerOf(t, v1alpha1.AppSpec{Container: &v1alpha1.AppContainerSpec{
		HealthCheck: &v1alpha1.AppHealthCheckSpec{
			Command: []string{"true"}, IntervalSeconds: 10, TimeoutSeconds: 5, Retries: 4,
		},
	}})
	web := spec.Containers[0]
	require.Nil(t, web.LivenessProbe)
	require.Equal(t, []string{"true"}, web.ReadinessProbe.Exec.Command)
	require.Equal(t, int32(10), web.ReadinessProbe.PeriodSeconds)
	require.Greater(t, web.StartupProbe.FailureThreshold, int32(1_000_000), "kubelet restarts the container after that")
}

func TestContainer_HasTheProbesThatItAsksFor(t *testing.T) {
	app := v1alpha1.AppSpec{
		Port: 80, Health: v1alpha1.AppHealthSpec{ReadinessPath: HealthProcess, LivenessPath: "/health/live"},
		Container: &v1alpha1.AppContainerSpec{},
	}
	require.Nil(t, containerOf(t, app).Containers[0].LivenessProbe, "the resource has this path by default")
	app.Container.Probes = true
	web := containerOf(t, app).Containers[0]
	require.Equal(t, "/health/live", web.LivenessProbe.HTTPGet.Path)
	require.NotNil(t, web.StartupProbe, "a slow start is no failure")
	require.Nil(t, web.ReadinessProbe)
}

func TestContainer_TakesCommandsLiterally(t *testing.T) {
	spec := containerOf(t, v1alpha1.AppSpec{
		Command: []string{"sh", "-c", "echo $(hostname) $$"}, Container: &v1alpha1.AppContainerSpec{},
	})
	require.Equal(t, "echo $$(hostname) $$$$", spec.Containers[0].Command[2])
}

func TestNetwork_DeclaresAllKnownPorts(t *testing.T) {
	app := v1alpha1.AppSpec{Name: "queue", Port: 15672, Container: &v1alpha1.AppContainerSpec{
		Ports: []v1alpha1.AppPortSpec{{Port: 5672, NodePort: 30600}, {Port: 53, UDP: true}},
	}}
	content, err := json.Marshal(Network(environmentOf(app), app, false))
	require.NoError(t, err)
	var service corev1.Service
	require.NoError(t, json.Unmarshal(content, &service))
	require.Equal(t, corev1.ServiceTypeNodePort, service.Spec.Type)
	require.True(t, service.Spec.PublishNotReadyAddresses)
	require.Len(t, service.Spec.Ports, 3)
	require.Equal(t, int32(30600), service.Spec.Ports[1].NodePort)
	require.Equal(t, corev1.ProtocolUDP, service.Spec.Ports[2].Protocol)

	app.Container.Ports = []v1alpha1.AppPortSpec{{Port: 15672, NodePort: 30601}, {Port: 9000}, {Port: 9000}}
	content, err = json.Marshal(Network(environmentOf(app), app, false))
	require.NoError(t, err)
	service = corev1.Service{}
	require.NoError(t, json.Unmarshal(content, &service))
	require.Len(t, service.Spec.Ports, 3, "the main port is published twice, and 9000 once")
	require.Equal(t, int32(30601), service.Spec.Ports[1].NodePort)
	require.Equal(t, 15672, service.Spec.Ports[1].TargetPort.IntValue())

	worker := v1alpha1.AppSpec{Name: "worker", Container: &v1alpha1.AppContainerSpec{}}
	content, err = json.Marshal(Network(environmentOf(worker), worker, false))
	require.NoError(t, err)
	service = corev1.Service{}
	require.NoError(t, json.Unmarshal(content, &service))
	require.Len(t, service.Spec.Ports, 1, "Kubernetes requires a port")
}
