// Package allports makes every port of a pod reachable under the address of its Service, as in Docker Compose.
// kube-proxy serves only the ports that a Service declares.
package allports

import (
	"cmp"
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/utils/ptr"
)

// Route leads from the address of a Service to its pods.
type Route struct {
	Service netip.Addr
	// Pods may be empty. New connections go to the first one.
	Pods []netip.Addr
}

// Routes returns the IPv4 routes of the Services. It never returns nil.
func Routes(services []corev1.Service, endpoints []discoveryv1.EndpointSlice) []Route {
	routes := []Route{}
	for _, s := range services {
		pods := podsOf(&s, endpoints)
		for _, text := range s.Spec.ClusterIPs { // "None" for a headless Service
			if ip, err := netip.ParseAddr(text); err == nil && ip.Is4() {
				routes = append(routes, Route{Service: ip, Pods: pods})
			}
		}
	}
	slices.SortFunc(routes, func(a, b Route) int { return a.Service.Compare(b.Service) })
	return routes
}

// podsOf returns the addresses of a Service's pods, ready ones first. Pods that terminate count only if there are no
// others.
func podsOf(s *corev1.Service, endpoints []discoveryv1.EndpointSlice) []netip.Addr {
	var running, ready, terminating []netip.Addr
	for _, slice := range endpoints {
		if slice.Namespace != s.Namespace || slice.Labels[discoveryv1.LabelServiceName] != s.Name ||
			slice.AddressType != discoveryv1.AddressTypeIPv4 {
			continue
		}
		for _, e := range slice.Endpoints {
			ip, err := netip.ParseAddr(cmp.Or(e.Addresses...))
			switch {
			case err != nil:
			case ptr.Deref(e.Conditions.Terminating, false):
				terminating = append(terminating, ip)
			case ptr.Deref(e.Conditions.Serving, true):
				ready = append(ready, ip)
			default:
				running = append(running, ip)
			}
		}
	}
	for _, list := range [][]netip.Addr{ready, running, terminating} {
		slices.SortFunc(list, netip.Addr.Compare)
	}
	if pods := slices.Concat(ready, running); len(pods) > 0 {
		return pods
	}
	return terminating
}
