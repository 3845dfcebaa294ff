package inject

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// rule is a rule of a packet filter. It drops or accepts packets that match all fields that are
// set.
type rule struct {
	chain    string
	loopback bool
	from, to netip.Prefix
	accept   bool
}

// The chains of a partition: two in the pod's network, one in the node's.
const (
	chainIn      = "in"
	chainOut     = "out"
	chainForward = "forward"
)

// neighbours are the addresses of IPv6 neighbour discovery.
var neighbours = []netip.Prefix{netip.MustParsePrefix("fe80::/10"), netip.MustParsePrefix("ff02::/16")}

func (f Fault) cuts(direction string) bool {
	return f.Direction == direction || f.Direction == "both" || f.Direction == ""
}

func (f Fault) peers() ([]netip.Prefix, error) {
	var list []netip.Prefix
	for _, text := range f.Peers {
		ip, err := netip.ParseAddr(text)
		if err != nil {
			return nil, fmt.Errorf("read the peers of a partition: %w", err)
		}
		list = append(list, host(ip))
	}
	return list, nil
}

func host(ip netip.Addr) netip.Prefix {
	ip = ip.Unmap()
	return netip.PrefixFrom(ip, ip.BitLen())
}

// podRules returns the rules inside the pod's network. A pod that is cut off from everything can
// still talk to its node. Otherwise the kubelet's probes would fail, and it would restart the pod.
func podRules(f Fault, peers []netip.Prefix, node []netip.Addr) []rule {
	var rules []rule
	for _, chain := range []string{chainIn, chainOut} {
		if !f.cuts(chain) {
			continue
		}
		rules = append(rules, rule{chain: chain, loopback: true, accept: true})
		for _, peer := range peers {
			rules = append(rules, rule{chain: chain}.with(peer))
		}
		if len(peers) > 0 {
			continue
		}
		for _, ip := range node {
			rules = append(rules, rule{chain: chain, accept: true}.with(host(ip)))
		}
		for _, prefix := range neighbours {
			rules = append(rules, rule{chain: chain, accept: true}.with(prefix))
		}
		rules = append(rules, rule{chain: chain})
	}
	return rules
}

// with matches the peer's address in the packets of the rule's chain.
func (r rule) with(other netip.Prefix) rule {
	if r.chain == chainIn {
		r.from = other
	} else {
		r.to = other
	}
	return r
}

// nodeRules returns the rules for packets that the node forwards to and from the pod. At this
// point, Service addresses are already translated to pod addresses, and forwarded packets are
// separate from the node's own.
func nodeRules(f Fault, peers []netip.Prefix, pod []netip.Addr) []rule {
	if len(peers) == 0 {
		peers = []netip.Prefix{{}}
	}
	var rules []rule
	for _, ip := range pod {
		for _, peer := range peers {
			if peer.IsValid() && peer.Addr().Is4() != ip.Is4() {
				continue
			}
			if f.cuts("in") {
				rules = append(rules, rule{chain: chainForward, from: peer, to: host(ip)})
			}
			if f.cuts("out") {
				rules = append(rules, rule{chain: chainForward, from: host(ip), to: peer})
			}
		}
	}
	return rules
}

// fingerprint identifies a set of rules. The applied table stores it, to detect whether the rules
// have changed.
func fingerprint(rules []rule) string {
	lines := make([]string, len(rules))
	for i, r := range rules {
		lines[i] = fmt.Sprintf("%s %t %s %s %t", r.chain, r.loopback, r.from, r.to, r.accept)
	}
	return "v_" + digest(strings.Join(lines, "\n"))
}

func chainsOf(rules []rule) []string {
	var names []string
	for _, r := range rules {
		if !slices.Contains(names, r.chain) {
			names = append(names, r.chain)
		}
	}
	return names
}
