package pods

import (
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/internal/naming"
)

// CarryProgram copies Program from the operator's image into the first container. A user's own image can lack it, if it
// was made from one of an earlier release.
func CarryProgram(spec *coreac.PodSpecApplyConfiguration, operatorImage string) {
	const volume, folder = "program", "/program"
	spec.WithVolumes(coreac.Volume().WithName(volume).WithEmptyDir(coreac.EmptyDirVolumeSource())).
		WithInitContainers(coreac.Container().
			WithName(volume).
			WithImage(operatorImage).
			WithCommand("/member", "install", folder+"/member").
			WithResources(Resources(nil, "100m", "32Mi", "8Mi")).
			WithSecurityContext(ContainerSecurityContext()).
			WithVolumeMounts(coreac.VolumeMount().WithName(volume).WithMountPath(folder)))
	mount := func(path string) {
		spec.Containers[0].WithVolumeMounts(coreac.VolumeMount().
			WithName(volume).WithMountPath(path).WithSubPath("member").WithReadOnly(true))
	}
	mount(Program)
	if *spec.Containers[0].Name == naming.Etcd { // under this name it runs the real one with the current password
		mount("/usr/local/bin/etcdctl")
	}
}
