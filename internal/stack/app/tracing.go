package app

import (
	"slices"

	coreac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// This file renders apps that record their requests. Their sources and images stay as they are: variables make Java and
// Node.js load programs of images/traces.

const (
	// tracingVolume is mounted at tracingFolder. It has the programs, and the file with the variables that load them.
	tracingVolume = "pawskind"
	tracingFolder = "/pawskind"
	tracingFile   = "variables"
)

// tracingVariables load the programs. Their values also have what the app and its image set.
var tracingVariables = []string{"JAVA_TOOL_OPTIONS", "NODE_OPTIONS"}

// traceHeader is the header of W3C Trace Context. Apps do not record a request with the value notTraced: health checks
// would hide the others.
const (
	traceHeader = "traceparent"
	notTraced   = "00-00000000000000000000000000000001-0000000000000001-00"
)

// isTraced reports whether an app records its requests. The pods of an app that runs once cannot be changed.
func isTraced(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec) bool {
	return env.Spec.Tracing != nil && !app.Once && slices.Contains(env.Spec.Tracing.Apps, app.Name)
}

// addTracing makes the app of a pod record its requests. Two more containers run before it: one copies the programs,
// the other writes the variables. The latter has the app's image, because only there are the variables of the image
// known.
func addTracing(spec *coreac.PodSpecApplyConfiguration, image string) {
	app := &spec.Containers[0]
	mount := coreac.VolumeMount().WithName(tracingVolume).WithMountPath(tracingFolder)
	limits := pods.Resources(nil, "500m", "64Mi", "16Mi")
	spec.WithVolumes(coreac.Volume().WithName(tracingVolume).WithEmptyDir(coreac.EmptyDirVolumeSource()))
	spec.WithInitContainers(
		coreac.Container().WithName("tracing").WithImage(image).WithVolumeMounts(mount).WithResources(limits).
			WithSecurityContext(pods.ContainerSecurityContext().WithRunAsUser(pods.User).WithRunAsNonRoot(true)),
		&coreac.ContainerApplyConfiguration{
			Name: ptr.To("tracing-variables"), Image: app.Image, SecurityContext: app.SecurityContext,
			Command: []string{tracingFolder + "/busybox", "sh", tracingFolder + "/variables.sh"},
			Env:     slices.Clone(app.Env), EnvFrom: app.EnvFrom, Resources: limits,
			VolumeMounts: []coreac.VolumeMountApplyConfiguration{*mount},
		},
	)
	app.Env = slices.DeleteFunc(app.Env, func(v coreac.EnvVarApplyConfiguration) bool {
		return slices.Contains(tracingVariables, *v.Name)
	})
	for _, name := range tracingVariables {
		app.WithEnv(coreac.EnvVar().WithName(name).WithValueFrom(coreac.EnvVarSource().WithFileKeyRef(
			coreac.FileKeySelector().WithVolumeName(tracingVolume).WithPath(tracingFile).WithKey(name))))
	}
	app.WithVolumeMounts(coreac.VolumeMount().WithName(tracingVolume).WithMountPath(tracingFolder).WithReadOnly(true))
	for _, probe := range []*coreac.ProbeApplyConfiguration{app.StartupProbe, app.ReadinessProbe, app.LivenessProbe} {
		if probe != nil && probe.HTTPGet != nil {
			probe.HTTPGet.WithHTTPHeaders(coreac.HTTPHeader().WithName(traceHeader).WithValue(notTraced))
		}
	}
}
