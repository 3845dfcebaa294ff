package app

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

func TestDeployment_LoadsTheProgramsThatRecordRequests(t *testing.T) {
	backend := v1alpha1.AppSpec{
		Name: "backend", Image: "shop/backend:1", Port: 8080, Health: paths,
		Env: []corev1.EnvVar{{Name: "JAVA_TOOL_OPTIONS", Value: "-Xmx1g"}, {Name: "LOG_LEVEL", Value: "debug"}},
	}
	env := environmentOf(backend)
	off := Deployment(env, backend, StartConfig{}).Spec.Template
	require.NotContains(t, off.Labels, naming.LabelTraced)
	require.Empty(t, off.Spec.InitContainers)

	env.Spec.Tracing = &v1alpha1.TracingSpec{Image: "traces:1", Apps: []string{"frontend"}}
	require.Equal(t, off, Deployment(env, backend, StartConfig{}).Spec.Template, "another app is traced")

	env.Spec.Tracing.Apps = append(env.Spec.Tracing.Apps, "backend")
	pod := Deployment(env, backend, StartConfig{}).Spec.Template
	require.Equal(t, "true", pod.Labels[naming.LabelTraced])
	programs, variables, app := pod.Spec.InitContainers[0], pod.Spec.InitContainers[1], pod.Spec.Containers[0]
	require.Equal(t, "traces:1", *programs.Image)
	require.Equal(t, backend.Image, *variables.Image, "only there are the variables of the image known")
	values := func(c coreac.ContainerApplyConfiguration) map[string]string {
		found := map[string]string{}
		for _, v := range c.Env {
			if v.Value != nil {
				found[*v.Name] = *v.Value
			} else if v.ValueFrom.FileKeyRef != nil {
				found[*v.Name] = "from " + *v.ValueFrom.FileKeyRef.Path
			}
		}
		return found
	}
	require.Equal(t, "-Xmx1g", values(variables)["JAVA_TOOL_OPTIONS"])
	require.Equal(t, map[string]string{
		"JAVA_TOOL_OPTIONS": "from variables", "NODE_OPTIONS": "from variables", "LOG_LEVEL": "debug", "PORT": "8080",
	}, values(app))
	for _, probe := range []*coreac.ProbeApplyConfiguration{app.StartupProbe, app.ReadinessProbe, app.LivenessProbe} {
		require.Equal(t, notTraced, *probe.HTTPGet.HTTPHeaders[0].Value, "health checks would hide the other requests")
	}
}
