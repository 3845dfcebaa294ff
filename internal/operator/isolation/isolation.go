// Package isolation renders an environment's NetworkPolicies, which deny every connection that is not in the list of
// flows. It also tests whether the cluster's network enforces them.
package isolation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	metaac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingac "k8s.io/client-go/applyconfigurations/networking/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Component is the value of the component label on the policies.
const Component = "isolation"

// DefaultDeny is the name of the policy that denies what no other policy allows.
const DefaultDeny = "paws360-default-deny"

// Cluster is what the policies need to know of the cluster.
type Cluster struct {
	// Operator is the operator's namespace.
	Operator string
	// PodRanges are the address ranges of all pods. Connections from other addresses come from outside of the
	// cluster, through a published port or the API server's proxy.
	PodRanges []string
	// API are the addresses of the API server itself, not of its Service: policies apply to the final destination of a
	// packet.
	API []Address
	// Kubelets are the addresses of the nodes, each with the port of its kubelet.
	Kubelets []Address
	// Members are addresses by component, from an AddressBook. They may connect wherever the component may.
	Members map[string][]string
}

// Address is an address with a port.
type Address struct {
	IP   string
	Port int32
}

// Policies returns the environment's NetworkPolicies. The one that denies everything else comes last, so that
// applying them in this order interrupts no connection.
func Policies(env *v1alpha1.PawsEnvironment, cluster Cluster) []runtime.ApplyConfiguration {
	all := flows(env)
	var objects []runtime.ApplyConfiguration
	for _, of := range members(env) {
		spec := networkingac.NetworkPolicySpec().WithPodSelector(of.selector(env))
		var in, out bool
		for _, f := range all {
			if f.to == of && f.from.reachable(cluster) {
				in = true
				spec.WithIngress(networkingac.NetworkPolicyIngressRule().
					WithFrom(f.from.reach(env, cluster)...).WithFrom(f.from.byAddress(cluster)...).
					WithPorts(portRules(f.ports)...))
			}
			if f.from == of && f.to.reachable(cluster) {
				out = true
				spec.WithEgress(networkingac.NetworkPolicyEgressRule().
					WithTo(f.to.reach(env, cluster)...).WithPorts(f.to.portRules(f.ports, cluster)...))
			}
		}
		if in {
			spec.WithPolicyTypes(networkingv1.PolicyTypeIngress)
		}
		if out {
			spec.WithPolicyTypes(networkingv1.PolicyTypeEgress)
		}
		objects = append(objects, policy(env, of.policyName(), spec))
	}
	return append(objects, policy(env, DefaultDeny, networkingac.NetworkPolicySpec().
		WithPodSelector(metaac.LabelSelector()).
		WithPolicyTypes(networkingv1.PolicyTypeIngress, networkingv1.PolicyTypeEgress)))
}

// Names returns the names of the environment's policies.
func Names(env *v1alpha1.PawsEnvironment) []string {
	names := []string{DefaultDeny}
	for _, of := range members(env) {
		names = append(names, of.policyName())
	}
	slices.Sort(names)
	return names
}

func policy(
	env *v1alpha1.PawsEnvironment,
	name string,
	spec *networkingac.NetworkPolicySpecApplyConfiguration,
) *networkingac.NetworkPolicyApplyConfiguration {
	return networkingac.NetworkPolicy(name, env.Namespace).
		WithLabels(naming.Labels(env, Component)).
		WithOwnerReferences(pods.Owner(env)).
		WithSpec(spec)
}

func portRules(ports []port) []*networkingac.NetworkPolicyPortApplyConfiguration {
	rules := make([]*networkingac.NetworkPolicyPortApplyConfiguration, 0, len(ports))
	for _, p := range ports {
		rule := portRule(p.protocol, p.number)
		if p.last > 0 {
			rule.WithEndPort(p.last)
		}
		rules = append(rules, rule)
	}
	return rules
}

func portRule(protocol corev1.Protocol, number int32) *networkingac.NetworkPolicyPortApplyConfiguration {
	return networkingac.NetworkPolicyPort().WithProtocol(protocol).WithPort(intstr.FromInt32(number))
}
