// Package route renders the objects that lead host names and ports of apps to roles of the databases.
//
// A Service has one selector, but the ports of a proxy lead to several roles. The selector serves the target of the
// first port. Each other target has an EndpointSlice that the operator keeps up to date.
package route

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"
	discoveryac "k8s.io/client-go/applyconfigurations/discovery/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pods"
)

const (
	// Label marks the Services of routes, with the route's name.
	Label = "paws360.io/route"
	// Manager is the value of discoveryv1.LabelManagedBy on the operator's own EndpointSlices.
	Manager = "paws360.io"

	// noPort is a port name that no pod has. Kubernetes then leaves the port out of its own EndpointSlices.
	noPort = "unselected"
)

// target says which pods answer, and at which port.
type target struct {
	component, role string
	port            int32
}

func targetOf(env *v1alpha1.PawsEnvironment, to v1alpha1.RouteTarget) target {
	switch {
	case to == v1alpha1.ToPostgresReplicas && env.Spec.Postgres.Replicas != 1:
		return target{naming.Postgres, naming.RoleReplica, naming.PortPostgres}
	case to == v1alpha1.ToPostgresReplicas, to == v1alpha1.ToPostgresLeader:
		return target{naming.Postgres, naming.RolePrimary, naming.PortPostgres}
	case to == v1alpha1.ToRedisReplicas && env.Spec.Redis.Replicas != 1:
		return target{naming.Redis, naming.RoleReplica, naming.PortRedis}
	case to == v1alpha1.ToRedisReplicas, to == v1alpha1.ToRedisMaster:
		return target{naming.Redis, naming.RoleMaster, naming.PortRedis}
	}
	return target{naming.Sentinel, "", naming.PortSentinel}
}

func (t target) selector(env *v1alpha1.PawsEnvironment) map[string]string {
	selector := naming.Selector(env, t.component)
	if t.role != "" {
		selector[naming.LabelRole] = t.role
	}
	return selector
}

// Exposes reports whether a route puts a component on a port of the nodes.
func Exposes(env *v1alpha1.PawsEnvironment, component string) bool {
	return slices.ContainsFunc(env.Spec.Routes, func(r v1alpha1.RouteSpec) bool {
		return slices.ContainsFunc(r.Ports, func(p v1alpha1.RoutePortSpec) bool {
			return p.Expose != nil && targetOf(env, p.To).component == component
		})
	})
}

func portName(p v1alpha1.RoutePortSpec) string { return fmt.Sprintf("tcp-%d", p.Port) }

// Service returns the Service of a route.
func Service(env *v1alpha1.PawsEnvironment, r v1alpha1.RouteSpec) *coreac.ServiceApplyConfiguration {
	first := targetOf(env, r.Ports[0].To)
	spec := coreac.ServiceSpec().WithType(corev1.ServiceTypeClusterIP).WithSelector(first.selector(env))
	for _, p := range r.Ports {
		port := pods.ServicePort(portName(p), p.Port).WithTargetPort(intstr.FromInt32(first.port))
		if targetOf(env, p.To) != first {
			port.WithTargetPort(intstr.FromString(noPort))
		}
		if p.Expose != nil {
			spec.WithType(corev1.ServiceTypeNodePort)
			port.WithNodePort(p.Expose.NodePort)
		}
		spec.WithPorts(port)
	}
	return coreac.Service(naming.RouteService(r.Name), env.Namespace).
		WithLabels(naming.Labels(env, first.component)).
		WithLabels(map[string]string{Label: r.Name}).
		WithOwnerReferences(pods.Owner(env)).
		WithSpec(spec)
}

// Slices returns an EndpointSlice for each port that the selector of the route's Service does not serve. members are
// the pods of the databases.
func Slices(
	env *v1alpha1.PawsEnvironment, r v1alpha1.RouteSpec, members []corev1.Pod,
) []*discoveryac.EndpointSliceApplyConfiguration {
	var list []*discoveryac.EndpointSliceApplyConfiguration
	service := naming.RouteService(r.Name)
	for _, p := range r.Ports {
		to := targetOf(env, p.To)
		if to == targetOf(env, r.Ports[0].To) {
			continue
		}
		slice := discoveryac.EndpointSlice(service+"-"+portName(p), env.Namespace).
			WithLabels(naming.Labels(env, to.component)).
			WithLabels(map[string]string{
				Label: r.Name, discoveryv1.LabelServiceName: service, discoveryv1.LabelManagedBy: Manager,
			}).
			WithOwnerReferences(pods.Owner(env)).
			WithAddressType(addressType(members)).
			WithPorts(discoveryac.EndpointPort().WithName(portName(p)).WithPort(to.port).WithProtocol(corev1.ProtocolTCP))
		for _, address := range addresses(members, labels.SelectorFromSet(to.selector(env))) {
			slice.WithEndpoints(discoveryac.Endpoint().
				WithAddresses(address).WithConditions(discoveryac.EndpointConditions().WithReady(true)))
		}
		list = append(list, slice)
	}
	return list
}

// addresses returns the sorted addresses of the ready pods that a selector matches.
func addresses(members []corev1.Pod, selector labels.Selector) []string {
	var list []string
	for i := range members {
		pod := &members[i]
		if selector.Matches(labels.Set(pod.Labels)) && pods.IsReady(pod) && pod.DeletionTimestamp.IsZero() &&
			pod.Status.PodIP != "" {
			list = append(list, pod.Status.PodIP)
		}
	}
	slices.Sort(list)
	return list
}

func addressType(members []corev1.Pod) discoveryv1.AddressType {
	if slices.ContainsFunc(members, func(p corev1.Pod) bool { return strings.Contains(p.Status.PodIP, ":") }) {
		return discoveryv1.AddressTypeIPv6
	}
	return discoveryv1.AddressTypeIPv4
}
