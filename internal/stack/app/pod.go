package app

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/pods"
)

const (
	containerName = "app"
	// pauseName is the container that keeps the pod of an app that has ended.
	pauseName = "pause"
	// formerPauseName is its name in pods that earlier releases have created.
	formerPauseName = "keeper"
)

// usualStop is how long Docker Compose waits for the end of a container.
const usualStop = 10

// podSpec returns the pod of an app. Its container gets what Container asks for, and nothing else.
func podSpec(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec, start StartConfig) *coreac.PodSpecApplyConfiguration {
	c := Container(app)
	seconds := int64(usualStop)
	if c.StopSeconds != nil {
		seconds = *c.StopSeconds
	}
	spec := coreac.PodSpec().
		WithAffinity(pods.SpreadOverNodes(env, app.Name)).
		WithAutomountServiceAccountToken(false).
		WithEnableServiceLinks(false).
		WithTerminationGracePeriodSeconds(seconds).
		WithSecurityContext(podSecurity(c))
	if !c.Connect { // the variables of the dependencies have names that need the search domains
		// Names with a dot are complete, as for Docker. Otherwise each would be tried with all search domains first.
		spec.WithDNSConfig(coreac.PodDNSConfig().WithOptions(coreac.PodDNSConfigOption().WithName("ndots").WithValue("1")))
	}
	if c.Init {
		spec.WithShareProcessNamespace(true)
	}
	if c.Hostname != "" {
		spec.WithHostname(c.Hostname)
	}
	for _, h := range start.Hosts {
		spec.WithHostAliases(coreac.HostAlias().WithIP(h.IP).WithHostnames(h.Names...))
	}
	for _, h := range c.Hosts {
		spec.WithHostAliases(coreac.HostAlias().WithIP(h.Address).WithHostnames(h.Name))
	}
	container := appContainer(env, app)
	for i, m := range c.Mounts {
		name := "mount-" + strconv.Itoa(i)
		if m.Claim != "" {
			name = m.Claim
		}
		if m.Claim == "" || !hasVolume(spec, name) {
			spec.WithVolumes(mountVolume(name, m))
		}
		mount := coreac.VolumeMount().WithName(name).WithMountPath(m.Path).WithReadOnly(m.ReadOnly)
		if m.SubPath != "" {
			mount.WithSubPath(m.SubPath)
		}
		container.WithVolumeMounts(mount)
	}
	if c.Connect { // the variables name the file with the CA certificates
		trust, mount := pods.Trust()
		spec.WithVolumes(trust)
		container.WithVolumeMounts(mount)
	}
	for i, f := range app.Files {
		volume, mount := files("files-"+strconv.Itoa(i), f)
		spec.WithVolumes(volume)
		container.WithVolumeMounts(mount)
	}
	spec.WithContainers(container)
	if !app.Once && c.Restart != v1alpha1.RestartAlways {
		policy := corev1.ContainerRestartPolicyOnFailure
		if c.Restart == v1alpha1.RestartNever {
			policy = corev1.ContainerRestartPolicyNever
		}
		spec.Containers[0].WithRestartPolicy(policy)
		spec.WithContainers(pauseContainer(start.PauseImage))
	}
	if app.Container == nil {
		completeStrict(spec, app)
	}
	return spec
}

func podSecurity(c *v1alpha1.AppContainerSpec) *coreac.PodSecurityContextApplyConfiguration {
	context := coreac.PodSecurityContext().WithSupplementalGroups(c.Groups...)
	if !c.Privileged {
		context.WithSeccompProfile(coreac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault))
	}
	for _, name := range slices.Sorted(maps.Keys(c.Sysctls)) {
		context.WithSysctls(coreac.Sysctl().WithName(name).WithValue(c.Sysctls[name]))
	}
	return context
}

func appContainer(env *v1alpha1.PawsEnvironment, app v1alpha1.AppSpec) *coreac.ContainerApplyConfiguration {
	c := Container(app)
	security := coreac.SecurityContext().WithReadOnlyRootFilesystem(c.ReadOnly)
	security.RunAsUser, security.RunAsGroup = c.User, c.Group
	if c.Privileged {
		security.WithPrivileged(true)
	}
	if c.NoNewPrivileges {
		security.WithAllowPrivilegeEscalation(false)
	}
	if len(c.AddCapabilities)+len(c.DropCapabilities) > 0 {
		security.WithCapabilities(coreac.Capabilities().
			WithAdd(capabilities(c.AddCapabilities)...).WithDrop(capabilities(c.DropCapabilities)...))
	}
	container := coreac.Container().
		WithName(containerName).
		WithImage(app.Image).
		WithCommand(literal(app.Command)...).
		WithArgs(literal(app.Args)...).
		WithEnv(environment(env, app)...).
		WithSecurityContext(security).
		WithTTY(c.TTY).
		WithStdin(c.Stdin)
	if app.WorkingDir != "" {
		container.WithWorkingDir(app.WorkingDir)
	}
	if c.Variables != "" {
		container.WithEnvFrom(coreac.EnvFromSource().WithSecretRef(coreac.SecretEnvSource().WithName(c.Variables)))
	}
	if app.Resources != nil {
		container.WithResources(coreac.ResourceRequirements().
			WithLimits(app.Resources.Limits).WithRequests(app.Resources.Requests))
	}
	if check := c.HealthCheck; check != nil {
		interval := cmp.Or(check.IntervalSeconds, 30)
		command := coreac.ExecAction().WithCommand(check.Command...)
		container.
			// Kubelet restarts a container whose startup probe fails too often. Health checks of Compose restart nothing.
			WithStartupProbe(coreac.Probe().WithExec(command).
				WithPeriodSeconds(min(interval, 3)).WithTimeoutSeconds(cmp.Or(check.TimeoutSeconds, 30)).
				WithFailureThreshold(math.MaxInt32)).
			WithReadinessProbe(coreac.Probe().WithExec(command).
				WithPeriodSeconds(interval).WithTimeoutSeconds(cmp.Or(check.TimeoutSeconds, 30)).
				WithFailureThreshold(cmp.Or(check.Retries, 3)))
	}
	if c.Probes {
		addProbes(container, app)
	}
	return container
}

// literal escapes dollar signs, which Kubernetes would take for references to variables.
func literal(words []string) []string {
	list := make([]string, 0, len(words))
	for _, word := range words {
		list = append(list, strings.ReplaceAll(word, "$", "$$"))
	}
	return list
}

func capabilities(names []string) []corev1.Capability {
	list := make([]corev1.Capability, 0, len(names))
	for _, name := range names {
		list = append(list, corev1.Capability(strings.TrimPrefix(strings.ToUpper(name), "CAP_")))
	}
	return list
}

func mountVolume(name string, m v1alpha1.AppMountSpec) *coreac.VolumeApplyConfiguration {
	volume := coreac.Volume().WithName(name)
	if m.Claim != "" {
		return volume.WithPersistentVolumeClaim(coreac.PersistentVolumeClaimVolumeSource().WithClaimName(m.Claim))
	}
	empty := coreac.EmptyDirVolumeSource()
	if m.Memory {
		empty.WithMedium(corev1.StorageMediumMemory)
	}
	if m.Size != nil {
		empty.WithSizeLimit(*m.Size)
	}
	return volume.WithEmptyDir(empty)
}

func hasVolume(spec *coreac.PodSpecApplyConfiguration, name string) bool {
	for _, v := range spec.Volumes {
		if *v.Name == name {
			return true
		}
	}
	return false
}

// pauseContainer only waits. Kubernetes would replace a pod whose containers have all ended, and so start
// a migration again and again.
func pauseContainer(image string) *coreac.ContainerApplyConfiguration {
	return coreac.Container().
		WithName(pauseName).
		WithImage(image).
		WithCommand("/pause").
		WithSecurityContext(pods.ContainerSecurityContext().WithRunAsUser(pods.User).WithRunAsNonRoot(true)).
		WithResources(coreac.ResourceRequirements().
			WithRequests(corev1.ResourceList{
				corev1.ResourceCPU: resource.MustParse("0"), corev1.ResourceMemory: resource.MustParse("2Mi"),
			}).
			WithLimits(corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("16Mi")}))
}

// OnlyStarted reports whether a dependency of the app has to be started, but need not be ready.
func OnlyStarted(app v1alpha1.AppSpec, dependency string) bool {
	return slices.Contains(Container(app).Started, dependency)
}

// TargetOf returns what a probe has to know of an app's pod.
func TargetOf(app v1alpha1.AppSpec, pod *corev1.Pod, now time.Time) Target {
	return Target{
		Pod: pod.Name, IP: pod.Status.PodIP, Ready: pods.IsReady(pod),
		Waiting:  cmp.Or(pods.Waiting(pod), failure(app, pod), crashLoop(app, pod, now)),
		Finished: Done(app, pod),
	}
}
