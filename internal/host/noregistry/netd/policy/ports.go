package policy

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
)

// span is a range of ports, including both ends.
type span struct{ first, last uint16 }

func (s span) String() string {
	if s.first == s.last {
		return fmt.Sprint(s.first)
	}
	return fmt.Sprintf("%d-%d", s.first, s.last)
}

var protocols = []corev1.Protocol{corev1.ProtocolTCP, corev1.ProtocolUDP, corev1.ProtocolSCTP}

// portMatches returns alternative matches for the server's ports. Named ports are resolved for each
// answering pod.
func portMatches(ports []networkingv1.NetworkPolicyPort, answering []Pod) []match {
	if len(ports) == 0 {
		return []match{{}}
	}
	numbers := map[corev1.Protocol][]span{}
	var named []networkingv1.NetworkPolicyPort
	for _, p := range ports {
		protocol := ptr.Deref(p.Protocol, corev1.ProtocolTCP)
		switch {
		case p.Port == nil:
			numbers[protocol] = append(numbers[protocol], span{0, 65535})
		case p.Port.Type == intstr.String:
			named = append(named, p)
		default:
			first := uint16(p.Port.IntVal)
			numbers[protocol] = append(numbers[protocol], span{first, uint16(ptr.Deref(p.EndPort, int32(first)))})
		}
	}
	var matches []match
	for _, protocol := range protocols {
		if len(numbers[protocol]) > 0 {
			matches = append(matches, match{"", numberMatch(protocol, numbers[protocol])})
		}
	}
	return append(matches, nameMatches(named, answering)...)
}

// numberMatch returns the match for a protocol's ports.
func numberMatch(protocol corev1.Protocol, spans []span) string {
	name := strings.ToLower(string(protocol))
	merged := merge(spans)
	if merged[0] == (span{0, 65535}) {
		return "meta l4proto " + name
	}
	words := make([]string, len(merged))
	for i, s := range merged {
		words[i] = s.String()
	}
	return fmt.Sprintf("%s dport { %s }", name, list(words))
}

// merge joins overlapping spans, which nftables rejects in a set.
func merge(spans []span) []span {
	slices.SortFunc(
		spans,
		func(a, b span) int { return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(a.last, b.last)) },
	)
	merged := spans[:1:1]
	for _, s := range spans[1:] {
		last := &merged[len(merged)-1]
		if int(s.first) <= int(last.last)+1 {
			last.last = max(last.last, s.last)
			continue
		}
		merged = append(merged, s)
	}
	return merged
}

// nameMatches returns matches for named ports at the pods that have them.
func nameMatches(named []networkingv1.NetworkPolicyPort, answering []Pod) []match {
	type number struct {
		family   family
		protocol corev1.Protocol
		port     uint16
	}
	at := map[number][]netip.Addr{}
	var order []number
	for _, p := range named {
		for _, pod := range answering {
			for _, port := range pod.Ports {
				if port.Name != p.Port.StrVal || port.Protocol != ptr.Deref(p.Protocol, corev1.ProtocolTCP) {
					continue
				}
				for _, a := range pod.Addresses {
					n := number{familyOf(a), port.Protocol, port.Number}
					if at[n] == nil {
						order = append(order, n)
					}
					at[n] = append(at[n], a)
				}
			}
		}
	}
	var matches []match
	for _, n := range order {
		addresses := at[n]
		slices.SortFunc(addresses, netip.Addr.Compare)
		words := make([]string, 0, len(addresses))
		for _, a := range slices.Compact(addresses) {
			words = append(words, a.String())
		}
		port := numberMatch(n.protocol, []span{{n.port, n.port}})
		matches = append(matches, match{n.family.name, fmt.Sprintf("%s daddr { %s } %s", n.family.name, list(words), port)})
	}
	return matches
}
