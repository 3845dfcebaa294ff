// Package policy compiles NetworkPolicies into nftables rules, with which each node protects its
// own pods. It implements the semantics of
// https://kubernetes.io/docs/concepts/services-networking/network-policies.
package policy

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// State is the input of Compile.
type State struct {
	// Node is the node that enforces the rules.
	Node string
	// Pods are the pods of all nodes.
	Pods []Pod
	// Namespaces maps names to labels.
	Namespaces map[string]labels.Set
	Policies   []*networkingv1.NetworkPolicy
}

// Pod has the properties of a pod that policies use.
type Pod struct {
	Namespace, Name, Node string
	Labels                labels.Set
	Addresses             []netip.Addr
	// Ports are the pod's named ports.
	Ports []Port
	// Created decides between two pods with the same address: it belongs to the later one.
	Created time.Time
}

// Port is a named port of a pod.
type Port struct {
	Name     string
	Protocol corev1.Protocol
	Number   uint16
}

// PodOf converts a pod, with the addresses from its status. It returns false for pods that policies
// ignore: those in a node's network, which count as the node, and finished ones, whose addresses
// may have been reused.
func PodOf(p *corev1.Pod) (Pod, bool) {
	if p.Spec.HostNetwork || p.Status.Phase == corev1.PodSucceeded || p.Status.Phase == corev1.PodFailed {
		return Pod{}, false
	}
	pod := Pod{
		Namespace: p.Namespace, Name: p.Name, Node: p.Spec.NodeName,
		Labels: p.Labels, Ports: namedPorts(p), Created: p.CreationTimestamp.Time,
	}
	for _, ip := range p.Status.PodIPs {
		if address, err := netip.ParseAddr(ip.IP); err == nil {
			pod.Addresses = append(pod.Addresses, address.Unmap())
		}
	}
	return pod, true
}

func namedPorts(p *corev1.Pod) []Port {
	var ports []Port
	add := func(c corev1.Container) {
		for _, port := range c.Ports {
			if port.Name != "" {
				ports = append(ports, Port{port.Name, cmp.Or(port.Protocol, corev1.ProtocolTCP), uint16(port.ContainerPort)})
			}
		}
	}
	for _, c := range p.Spec.Containers {
		add(c)
	}
	for _, c := range p.Spec.InitContainers {
		if c.RestartPolicy != nil && *c.RestartPolicy == corev1.ContainerRestartPolicyAlways {
			add(c)
		}
	}
	return ports
}

// normalized returns the state in a fixed order, with each address assigned to only one pod.
func (s State) normalized() State {
	s.Pods = slices.Clone(s.Pods)
	slices.SortStableFunc(s.Pods, func(a, b Pod) int { return b.Created.Compare(a.Created) })
	taken := map[netip.Addr]bool{}
	for i := range s.Pods {
		var own []netip.Addr
		for _, address := range s.Pods[i].Addresses {
			if !taken[address] {
				taken[address] = true
				own = append(own, address)
			}
		}
		s.Pods[i].Addresses = own
	}
	slices.SortFunc(s.Pods, func(a, b Pod) int {
		return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name))
	})
	s.Policies = slices.Clone(s.Policies)
	slices.SortFunc(s.Policies, func(a, b *networkingv1.NetworkPolicy) int {
		return cmp.Or(strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name))
	})
	return s
}

// appliesTo reports whether a policy applies to a direction. Without types, a policy applies to
// ingress, and to egress only if it has egress rules.
func appliesTo(p *networkingv1.NetworkPolicy, kind networkingv1.PolicyType) bool {
	if len(p.Spec.PolicyTypes) > 0 {
		return slices.Contains(p.Spec.PolicyTypes, kind)
	}
	return kind == networkingv1.PolicyTypeIngress || len(p.Spec.Egress) > 0
}
