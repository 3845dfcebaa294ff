package app

import (
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Container returns how the container of an app runs. An app that does not say so gets the strict preset, which meets
// Pod Security "restricted".
func Container(app v1alpha1.AppSpec) *v1alpha1.AppContainerSpec {
	if app.Container != nil {
		return app.Container
	}
	c := &v1alpha1.AppContainerSpec{
		ReadOnly: true, NoNewPrivileges: true, DropCapabilities: []string{"ALL"}, Restart: v1alpha1.RestartAlways,
		Connect: true, Probes: true, StopSeconds: new(int64(20)), Mounts: []v1alpha1.AppMountSpec{{Path: "/tmp"}},
	}
	for _, folder := range app.Writable {
		if folder != "/tmp" {
			c.Mounts = append(c.Mounts, v1alpha1.AppMountSpec{Path: folder})
		}
	}
	return c
}

// completeStrict adds the parts of the strict preset that AppContainerSpec has no field for: a user that is not root, a
// memory limit, and a command that can refer to variables.
func completeStrict(pod *coreac.PodSpecApplyConfiguration, app v1alpha1.AppSpec) {
	c := &pod.WithSecurityContext(strictSecurity(app)).Containers[0]
	c.Command, c.Args, c.TTY, c.Stdin = app.Command, app.Args, nil, nil
	c.WithPorts(coreac.ContainerPort().WithName("http").WithContainerPort(app.Port)).
		WithResources(pods.Resources(app.Resources, "500m", "512Mi", "256Mi"))
}

// strictSecurity runs the app as the user of its image.
func strictSecurity(app v1alpha1.AppSpec) *coreac.PodSecurityContextApplyConfiguration {
	context := pods.SecurityContext()
	if app.User != 0 {
		context.WithRunAsUser(app.User).WithRunAsGroup(app.User).WithFSGroup(app.User)
	}
	return context
}
