package main

import (
	"encoding/json"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// route is the route to the pods of a node.
type route struct{ cidr, via string }

// podCIDRs returns the address ranges of a node's pods, one for each IP version.
func podCIDRs(n *corev1.Node) []string {
	if len(n.Spec.PodCIDRs) > 0 {
		return n.Spec.PodCIDRs
	}
	if n.Spec.PodCIDR != "" {
		return []string{n.Spec.PodCIDR}
	}
	return nil
}

func internalIPs(n *corev1.Node) []string {
	var ips []string
	for _, a := range n.Status.Addresses {
		if a.Type == corev1.NodeInternalIP {
			ips = append(ips, a.Address)
		}
	}
	return ips
}

func hasAddress(n *corev1.Node, ip string) bool { return slices.Contains(internalIPs(n), ip) }

// routes returns the routes to a node's pods. Each range uses the node's address of the same IP
// version.
func routes(n *corev1.Node) []route {
	var list []route
	for _, cidr := range podCIDRs(n) {
		for _, ip := range internalIPs(n) {
			if isIPv6(cidr) == isIPv6(ip) {
				list = append(list, route{cidr, ip})
				break
			}
		}
	}
	return list
}

// stale returns the routes that must be deleted. A range with a new gateway is replaced instead.
func stale(set, wanted []route) []route {
	return slices.DeleteFunc(slices.Clone(set), func(old route) bool {
		return slices.ContainsFunc(wanted, func(w route) bool { return w.cidr == old.cidr })
	})
}

func isIPv6(addressOrCIDR string) bool {
	text, _, _ := strings.Cut(addressOrCIDR, "/")
	ip, err := netip.ParseAddr(text)
	return err == nil && ip.Is6()
}

// conflist returns the CNI configuration of a node with these pod ranges.
func conflist(cidrs []string, mtu int) []byte {
	type m = map[string]any
	var ranges []any
	var defaults []m
	for _, cidr := range cidrs {
		ranges = append(ranges, []m{{"subnet": cidr}})
		anywhere := "0.0.0.0/0"
		if isIPv6(cidr) {
			anywhere = "::/0"
		}
		defaults = append(defaults, m{"dst": anywhere})
	}
	content, _ := json.MarshalIndent(m{ // maps of strings always marshal
		"cniVersion": "0.4.0",
		"name":       "kindnet",
		"plugins": []m{
			{"type": "ptp", "ipMasq": false, "mtu": mtu, "ipam": m{
				"type": "host-local", "dataDir": "/run/cni-ipam-state", "routes": defaults, "ranges": ranges,
			}},
			{"type": "portmap", "capabilities": m{"portMappings": true}},
		},
	}, "", "  ")
	return content
}

// masquerade returns the nftables rules that replace a pod's address with that of its node for
// traffic that leaves the pod network. They replace their previous version atomically.
func masquerade(podSubnets string) []byte {
	var rules strings.Builder
	for subnet := range strings.SplitSeq(podSubnets, ",") {
		family, multicast := "ip", "224.0.0.0/4"
		if isIPv6(subnet) {
			family, multicast = "ip6", "ff00::/8"
		}
		fmt.Fprintf(&rules, "    %[1]s saddr %[2]s %[1]s daddr != { %[2]s, %[3]s } masquerade\n", family, subnet, multicast)
	}
	return []byte(`table inet kindnet
delete table inet kindnet
table inet kindnet {
  chain postrouting {
    type nat hook postrouting priority srcnat; policy accept;
` + rules.String() + `  }
}
`)
}
