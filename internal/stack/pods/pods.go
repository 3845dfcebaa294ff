// Package pods has the common parts of an environment's pods: security contexts that meet the Pod Security level
// "restricted", spreading over nodes, resources, volumes and Services.
package pods

import (
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"
	metaac "k8s.io/client-go/applyconfigurations/meta/v1"
	policyac "k8s.io/client-go/applyconfigurations/policy/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// User is the user ID and group ID in every image of pawskind.
const User int64 = 10001

// Program is the program in the images of the databases that starts and stops their servers.
const Program = "/usr/local/bin/member"

// Owner returns the owner reference to the environment. Kubernetes deletes the object with the environment.
func Owner(env *v1alpha1.PawsEnvironment) *metaac.OwnerReferenceApplyConfiguration {
	return metaac.OwnerReference().
		WithAPIVersion(v1alpha1.GroupVersion.String()).
		WithKind("PawsEnvironment").
		WithName(env.Name).
		WithUID(env.UID).
		WithController(true).
		WithBlockOwnerDeletion(true)
}

// SecurityContext returns the pod settings that Pod Security "restricted" requires.
func SecurityContext() *coreac.PodSecurityContextApplyConfiguration {
	return coreac.PodSecurityContext().
		WithRunAsNonRoot(true).
		WithRunAsUser(User).
		WithRunAsGroup(User).
		WithFSGroup(User).
		WithFSGroupChangePolicy(corev1.FSGroupChangeOnRootMismatch).
		WithSeccompProfile(coreac.SeccompProfile().WithType(corev1.SeccompProfileTypeRuntimeDefault))
}

// ContainerSecurityContext returns the container settings that Pod Security "restricted" requires, and a read-only root
// file system.
func ContainerSecurityContext() *coreac.SecurityContextApplyConfiguration {
	return coreac.SecurityContext().
		WithAllowPrivilegeEscalation(false).
		WithReadOnlyRootFilesystem(true).
		WithCapabilities(coreac.Capabilities().WithDrop("ALL"))
}

// SpreadOverNodes makes the scheduler prefer different nodes for the members of a component.
func SpreadOverNodes(env *v1alpha1.PawsEnvironment, component string) *coreac.AffinityApplyConfiguration {
	return coreac.Affinity().WithPodAntiAffinity(coreac.PodAntiAffinity().
		WithPreferredDuringSchedulingIgnoredDuringExecution(coreac.WeightedPodAffinityTerm().
			WithWeight(100).
			WithPodAffinityTerm(coreac.PodAffinityTerm().
				WithTopologyKey(corev1.LabelHostname).
				WithLabelSelector(metaac.LabelSelector().WithMatchLabels(naming.Selector(env, component))))))
}

// SecretEnv returns an environment variable with the value of a key of the environment's secrets.
func SecretEnv(variable, key string) *coreac.EnvVarApplyConfiguration {
	return coreac.EnvVar().WithName(variable).WithValueFrom(coreac.EnvVarSource().
		WithSecretKeyRef(coreac.SecretKeySelector().WithName(naming.Credentials).WithKey(key)))
}

// FieldEnv returns an environment variable with the value of a field of the pod.
func FieldEnv(variable, path string) *coreac.EnvVarApplyConfiguration {
	return coreac.EnvVar().WithName(variable).WithValueFrom(coreac.EnvVarSource().
		WithFieldRef(coreac.ObjectFieldSelector().WithFieldPath(path)))
}

// Resources returns the component's own requests and limits, or the given override. cpu and memory are limits,
// requestMemory is a request. The CPU request is a tenth of the limit, so that the whole stack fits on a laptop. An
// override without a memory limit gets the component's own.
func Resources(
	override *corev1.ResourceRequirements,
	cpu, memory, requestMemory string,
) *coreac.ResourceRequirementsApplyConfiguration {
	if override != nil {
		limits, requests := corev1.ResourceList{}, corev1.ResourceList{}
		maps.Copy(limits, override.Limits)
		maps.Copy(requests, override.Requests)
		if _, limited := limits[corev1.ResourceMemory]; !limited {
			limits[corev1.ResourceMemory] = resource.MustParse(memory)
			if asked, ok := requests[corev1.ResourceMemory]; !ok {
				requests[corev1.ResourceMemory] = resource.MustParse(requestMemory)
			} else if asked.Cmp(limits[corev1.ResourceMemory]) > 0 {
				limits[corev1.ResourceMemory] = asked
			}
		}
		return coreac.ResourceRequirements().WithLimits(limits).WithRequests(requests)
	}
	limit := resource.MustParse(cpu)
	request := resource.NewMilliQuantity(max(limit.MilliValue()/10, 10), resource.DecimalSI)
	return coreac.ResourceRequirements().
		WithLimits(corev1.ResourceList{
			corev1.ResourceCPU:    limit,
			corev1.ResourceMemory: resource.MustParse(memory),
		}).
		WithRequests(corev1.ResourceList{
			corev1.ResourceCPU:    *request,
			corev1.ResourceMemory: resource.MustParse(requestMemory),
		})
}

// Claim returns the volume claim template "data" of a member.
func Claim(
	env *v1alpha1.PawsEnvironment,
	component string,
	storage v1alpha1.StorageSpec,
) *coreac.PersistentVolumeClaimApplyConfiguration {
	spec := coreac.PersistentVolumeClaimSpec().
		WithAccessModes(corev1.ReadWriteOnce).
		WithResources(coreac.VolumeResourceRequirements().
			WithRequests(corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(storage.Size)}))
	if storage.StorageClassName != nil {
		spec.WithStorageClassName(*storage.StorageClassName)
	}
	claim := coreac.PersistentVolumeClaim("data", "").WithLabels(naming.Selector(env, component)).WithSpec(spec)
	// A claim template has no namespace.
	claim.Namespace = nil
	return claim
}

// HeadlessService returns the Service that gives the pods of a component their DNS names. Pods that are not ready have
// names, too, because members have to find each other before they are ready.
func HeadlessService(
	env *v1alpha1.PawsEnvironment,
	component string,
	ports ...*coreac.ServicePortApplyConfiguration,
) *coreac.ServiceApplyConfiguration {
	return coreac.Service(naming.StatefulSet(component), env.Namespace).
		WithLabels(naming.Labels(env, component)).
		WithOwnerReferences(Owner(env)).
		WithSpec(coreac.ServiceSpec().
			WithClusterIP(corev1.ClusterIPNone).
			WithPublishNotReadyAddresses(true).
			WithSelector(naming.Selector(env, component)).
			WithPorts(ports...))
}

// RoleService returns a Service that selects the pods with a role. If expose is set, it is also available on a port of
// the nodes.
func RoleService(
	env *v1alpha1.PawsEnvironment,
	component, name, role string,
	port int32,
	expose *v1alpha1.ExposeSpec,
) *coreac.ServiceApplyConfiguration {
	selector := naming.Selector(env, component)
	selector[naming.LabelRole] = role
	return service(env, component, name, selector, port, expose)
}

// Service returns a Service that selects all ready pods of a component.
func Service(
	env *v1alpha1.PawsEnvironment,
	component, name string,
	port int32,
	expose *v1alpha1.ExposeSpec,
) *coreac.ServiceApplyConfiguration {
	return service(env, component, name, naming.Selector(env, component), port, expose)
}

func service(
	env *v1alpha1.PawsEnvironment,
	component, name string,
	selector map[string]string,
	port int32,
	expose *v1alpha1.ExposeSpec,
) *coreac.ServiceApplyConfiguration {
	servicePort := ServicePort(component, port)
	spec := coreac.ServiceSpec().WithType(corev1.ServiceTypeClusterIP).WithSelector(selector)
	if expose != nil {
		spec.WithType(corev1.ServiceTypeNodePort)
		servicePort.WithNodePort(expose.NodePort)
	}
	return coreac.Service(name, env.Namespace).
		WithLabels(naming.Labels(env, component)).
		WithOwnerReferences(Owner(env)).
		WithSpec(spec.WithPorts(servicePort))
}

// ServicePort returns a TCP port of a Service, with the same port of the pods as its target.
func ServicePort(name string, port int32) *coreac.ServicePortApplyConfiguration {
	return coreac.ServicePort().
		WithName(name).
		WithProtocol(corev1.ProtocolTCP).
		WithPort(port).
		WithTargetPort(intstr.FromInt32(port))
}

// DisruptionBudget allows a drain to evict one member of a component at a time. Pods that are not ready (AlwaysAllow)
// and components with a single member never block a drain.
func DisruptionBudget(env *v1alpha1.PawsEnvironment, component string) *policyac.PodDisruptionBudgetApplyConfiguration {
	return policyac.PodDisruptionBudget(naming.StatefulSet(component), env.Namespace).
		WithLabels(naming.Labels(env, component)).
		WithOwnerReferences(Owner(env)).
		WithSpec(policyac.PodDisruptionBudgetSpec().
			WithMaxUnavailable(intstr.FromInt32(1)).
			WithUnhealthyPodEvictionPolicy("AlwaysAllow").
			WithSelector(metaac.LabelSelector().WithMatchLabels(naming.Selector(env, component))))
}

// IsReady reports whether the pod's Ready condition is true and the pod is not being deleted.
func IsReady(pod *corev1.Pod) bool {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady {
			return c.Status == corev1.ConditionTrue && pod.DeletionTimestamp.IsZero()
		}
	}
	return false
}

// IsRelay reports whether the pod passes an app's connections to a developer's machine. It has the labels of the app.
func IsRelay(pod corev1.Pod) bool { return pod.Labels[naming.LabelRelay] != "" }

// IsIdleRelay reports whether the pod is a relay that does not serve, such as that of a killed 'pawskind dev'. It does
// not count as a pod of its app.
func IsIdleRelay(pod corev1.Pod) bool { return IsRelay(pod) && !IsReady(&pod) }

// Controlled reports whether the environment is the object's controlling owner.
func Controlled(env *v1alpha1.PawsEnvironment, object metav1.Object) bool {
	return metav1.IsControlledBy(object, env)
}

// Waiting returns why a pod's container does not run, such as "CrashLoopBackOff: back-off 10s restarting", or "" if it
// runs.
func Waiting(pod *corev1.Pod) string {
	for _, c := range pod.Status.ContainerStatuses {
		if w := c.State.Waiting; w != nil {
			return strings.TrimSuffix(w.Reason+": "+w.Message, ": ")
		}
	}
	if reason := Unschedulable(pod); reason != "" {
		return reason
	}
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return strings.TrimSuffix(c.Reason+": "+c.Message, ": ")
		}
	}
	return ""
}

// MainContainer returns the name of a pod's first container. Another one only keeps the pod of an app that has ended.
func MainContainer(pod *corev1.Pod) string {
	if len(pod.Spec.Containers) == 0 {
		return ""
	}
	return pod.Spec.Containers[0].Name
}
