package app

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

func TestFinished_AppliesToTheCurrentSpecOnly(t *testing.T) {
	migrate := v1alpha1.AppSpec{Name: "migrate", Image: "migrate:1", Once: true}
	job := Job(environmentOf(migrate), migrate, StartConfig{})
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Annotations: job.Spec.Template.Annotations},
		Status:     corev1.PodStatus{Phase: corev1.PodSucceeded},
	}
	require.True(t, Finished(migrate, pod))
	migrate.Image = "migrate:2"
	require.False(t, Finished(migrate, pod))
}

func TestJob_HasNoHealthChecks(t *testing.T) {
	migrate := v1alpha1.AppSpec{Name: "migrate", Port: 8080, Health: paths, Once: true}
	container := Job(environmentOf(migrate), migrate, StartConfig{}).Spec.Template.Spec.Containers[0]
	require.Nil(t, container.StartupProbe)
	require.Nil(t, container.ReadinessProbe)
	require.Nil(t, container.LivenessProbe)
}
