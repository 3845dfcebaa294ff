package policy

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
)

// direction is one of the two directions of policies. As in kind's kindnetd, rules judge only packets that open a
// connection, after the translation of Service addresses and before masquerading.
type direction struct {
	kind networkingv1.PolicyType
	name string
	// own and peer are the header fields with the addresses of the policy's pod and of the other side.
	own, peer string
	// hooks are where the rules see packets. The hook input has those from a pod to its node.
	hooks    []string
	priority string
}

// Both priorities are after kube-proxy's rejection of Services without endpoints.
var directions = []direction{
	{networkingv1.PolicyTypeEgress, "egress", "saddr", "daddr", []string{"forward", "input"}, "filter + 10"},
	{networkingv1.PolicyTypeIngress, "ingress", "daddr", "saddr", []string{"forward"}, "filter + 20"},
}

type family struct{ name, addressType string }

var families = []family{{"ip", "ipv4_addr"}, {"ip6", "ipv6_addr"}}

func familyOf(a netip.Addr) family {
	if a.Is4() {
		return families[0]
	}
	return families[1]
}

// Compile returns the ruleset that enforces the policies for the node's own pods. It is
// input for nft -f, which replaces the previous ruleset atomically. Equal states produce
// equal rulesets.
//
// Connections from the node itself to its pods, such as the kubelet's probes, are always allowed.
func Compile(s State) string {
	c := &compiler{State: s.normalized()}
	for _, d := range directions {
		c.direction(d)
	}
	return c.render()
}

type compiler struct {
	State
	sets   []string
	chains []chain
}

type chain struct {
	name  string
	rules []string
}

// direction compiles the rules for one direction: a chain for each policy, a chain for each pod
// that policies select, and the entry chain that jumps to these.
func (c *compiler) direction(d direction) {
	policies := map[string][]string{} // maps the chains of pods to jumps to their policies
	var isolated []Pod
	for _, p := range c.Policies {
		if !appliesTo(p, d.kind) {
			continue
		}
		own := slices.DeleteFunc(c.selected(p), func(pod Pod) bool { return pod.Node != c.Node || len(pod.Addresses) == 0 })
		if len(own) == 0 {
			continue
		}
		name := chainName(d.name, p.Namespace, p.Name)
		c.chains = append(c.chains, chain{name, c.policy(d, p, own)})
		for _, pod := range own {
			of := chainName(d.name+"-of", pod.Namespace, pod.Name)
			if policies[of] == nil {
				isolated = append(isolated, pod)
			}
			policies[of] = append(policies[of], "jump "+name)
		}
	}
	for _, pod := range isolated {
		of := chainName(d.name+"-of", pod.Namespace, pod.Name)
		c.chains = append(c.chains, chain{of, append(policies[of], "drop")})
	}
	if len(isolated) == 0 {
		return
	}
	for _, hook := range d.hooks {
		c.chains = append(c.chains, chain{d.name + "-" + hook, entry(d, hook, isolated)})
	}
}

// entry returns the rules that dispatch packets to the chains of the pods.
func entry(d direction, hook string, isolated []Pod) []string {
	rules := []string{
		fmt.Sprintf("type filter hook %s priority %s; policy accept;", hook, d.priority),
		"ct state established,related accept",
		"icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept",
	}
	for _, f := range families {
		var jumps []string
		for _, pod := range isolated {
			for _, a := range pod.Addresses {
				if familyOf(a) == f {
					jumps = append(jumps, fmt.Sprintf("%s : goto %s", a, chainName(d.name+"-of", pod.Namespace, pod.Name)))
				}
			}
		}
		if len(jumps) > 0 {
			rules = append(rules, fmt.Sprintf("%s %s vmap {\n      %s\n    }", f.name, d.own, strings.Join(jumps, ",\n      ")))
		}
	}
	return rules
}

// policy returns the rules for what one policy allows to or from its pods on this node.
func (c *compiler) policy(d direction, p *networkingv1.NetworkPolicy, own []Pod) []string {
	var rules []string
	if d.kind == networkingv1.PolicyTypeIngress {
		for _, r := range p.Spec.Ingress {
			rules = append(rules, c.allow(d, p.Namespace, own, r.From, r.Ports)...)
		}
		return rules
	}
	for _, r := range p.Spec.Egress {
		rules = append(rules, c.allow(d, p.Namespace, own, r.To, r.Ports)...)
	}
	return rules
}

// allow compiles one rule of a policy: it allows any of the peers at any of the ports.
func (c *compiler) allow(
	d direction,
	namespace string,
	own []Pod,
	peers []networkingv1.NetworkPolicyPeer,
	ports []networkingv1.NetworkPolicyPort,
) []string {
	answering := own // the pods that resolve named ports
	if d.kind == networkingv1.PolicyTypeEgress {
		answering = c.Pods
	}
	var rules []string
	for _, from := range c.peerMatches(d, namespace, peers) {
		for _, to := range portMatches(ports, answering) {
			if from.family == to.family || from.family == "" || to.family == "" {
				rules = append(rules, strings.TrimSpace(from.text+" "+to.text)+" accept")
			}
		}
	}
	return rules
}

// match is a part of a rule. If family is set, it matches only that address family.
type match struct{ family, text string }

// peerMatches returns alternative matches for the other side of the connection.
func (c *compiler) peerMatches(d direction, namespace string, peers []networkingv1.NetworkPolicyPeer) []match {
	if len(peers) == 0 {
		return []match{{}}
	}
	var matches []match
	pods := c.peers(namespace, peers)
	for _, f := range families {
		if addresses := addressesOf(pods, f); len(addresses) > 0 {
			matches = append(matches, match{f.name, fmt.Sprintf("%s %s @%s", f.name, d.peer, c.set(f, addresses))})
		}
	}
	for _, p := range peers {
		if p.IPBlock != nil {
			matches = append(matches, blockMatch(d, p.IPBlock)...)
		}
	}
	return matches
}

func blockMatch(d direction, block *networkingv1.IPBlock) []match {
	cidr, err := netip.ParsePrefix(block.CIDR)
	if err != nil {
		return nil // the API server rejects invalid blocks
	}
	f := familyOf(cidr.Addr()).name
	text := fmt.Sprintf("%s %s %s", f, d.peer, cidr.Masked())
	for _, except := range block.Except {
		hole, err := netip.ParsePrefix(except)
		if err != nil {
			return nil
		}
		text += fmt.Sprintf(" %s %s != %s", f, d.peer, hole.Masked())
	}
	return []match{{f, text}}
}

func addressesOf(pods []Pod, f family) []netip.Addr {
	var list []netip.Addr
	for _, pod := range pods {
		for _, a := range pod.Addresses {
			if familyOf(a) == f {
				list = append(list, a)
			}
		}
	}
	slices.SortFunc(list, netip.Addr.Compare)
	return slices.Compact(list)
}

// set returns the name of a set with these addresses. Equal sets are shared.
func (c *compiler) set(f family, addresses []netip.Addr) string {
	words := make([]string, len(addresses))
	for i, a := range addresses {
		words[i] = a.String()
	}
	content := fmt.Sprintf("type %s\n    elements = { %s }", f.addressType, list(words))
	i := slices.Index(c.sets, content)
	if i < 0 {
		i = len(c.sets)
		c.sets = append(c.sets, content)
	}
	return setName(i)
}
