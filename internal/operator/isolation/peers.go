package isolation

import (
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metaac "k8s.io/client-go/applyconfigurations/meta/v1"
	networkingac "k8s.io/client-go/applyconfigurations/networking/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

type kind int

const (
	component kind = iota
	tier
	drillClients
	operator
	outside
	// beyondNodes is outside without machines, which are the nodes and the API server.
	beyondNodes
	machines
	dns
	api
)

// peer is one side of a flow.
type peer struct {
	kind kind
	name string
}

// DrillName is the label app.kubernetes.io/name of a drill's clients.
const DrillName = "pawskind-drill"

const (
	labelName      = "app.kubernetes.io/name"
	labelNamespace = "kubernetes.io/metadata.name"
)

// policyName returns the name of the policy for an environment's own pods. Apps and tiers have different prefixes,
// because an app can have the name of a tier.
func (p peer) policyName() string {
	switch {
	case p.kind == tier:
		return "paws360-tier-" + p.name
	case p.kind == drillClients:
		return "paws360-drill"
	case naming.Tier(p.name) == naming.TierApp:
		return "paws360-app-" + p.name
	}
	return "paws360-" + p.name
}

// selector returns the selector of the environment's own pods.
func (p peer) selector(env *v1alpha1.PawsEnvironment) *metaac.LabelSelectorApplyConfiguration {
	switch p.kind {
	case component:
		return metaac.LabelSelector().WithMatchLabels(naming.Selector(env, p.name))
	case tier:
		return metaac.LabelSelector().WithMatchLabels(map[string]string{naming.LabelTier: p.name})
	default:
		return metaac.LabelSelector().WithMatchLabels(map[string]string{labelName: DrillName})
	}
}

// reach returns the peer as it is written in a rule.
func (p peer) reach(
	env *v1alpha1.PawsEnvironment,
	cluster Cluster,
) []*networkingac.NetworkPolicyPeerApplyConfiguration {
	switch p.kind {
	case operator:
		return one(networkingac.NetworkPolicyPeer().
			WithNamespaceSelector(inNamespace(cluster.Operator)).
			WithPodSelector(metaac.LabelSelector().WithMatchLabels(map[string]string{labelName: "pawskind"})))
	case dns:
		return one(networkingac.NetworkPolicyPeer().
			WithNamespaceSelector(inNamespace("kube-system")).
			WithPodSelector(metaac.LabelSelector().WithMatchLabels(map[string]string{"k8s-app": "kube-dns"})))
	case outside:
		return outsideOf(cluster.PodRanges)
	case beyondNodes:
		return outsideOf(slices.Concat(cluster.PodRanges, cluster.machines()))
	case machines:
		return blocks(cluster.machines())
	case api:
		return addresses(cluster.API)
	}
	return one(networkingac.NetworkPolicyPeer().WithPodSelector(p.selector(env)))
}

// byAddress returns the peer's members by their addresses.
func (p peer) byAddress(cluster Cluster) []*networkingac.NetworkPolicyPeerApplyConfiguration {
	if p.kind != component {
		return nil
	}
	var list []Address
	for _, ip := range cluster.Members[p.name] {
		list = append(list, Address{IP: ip})
	}
	return addresses(list)
}

// reachable reports whether a rule can describe the peer. Without the API server's addresses the list of peers would be
// empty, which allows everything. Without the pods' ranges, "outside" would include all pods.
func (p peer) reachable(cluster Cluster) bool {
	switch p.kind {
	case api:
		return len(cluster.API) > 0
	case outside, beyondNodes:
		return len(cluster.PodRanges) > 0
	case machines:
		return len(cluster.machines()) > 0
	}
	return true
}

// portRules returns the ports of a flow to the peer. Those of the API server and the nodes depend on the cluster.
func (p peer) portRules(ports []port, cluster Cluster) []*networkingac.NetworkPolicyPortApplyConfiguration {
	if p.kind == machines {
		return portRules(cluster.openPorts())
	}
	if p.kind != api {
		return portRules(ports)
	}
	seen := map[int32]bool{}
	var rules []*networkingac.NetworkPolicyPortApplyConfiguration
	for _, a := range cluster.API {
		if !seen[a.Port] {
			seen[a.Port] = true
			rules = append(rules, portRule(corev1.ProtocolTCP, a.Port))
		}
	}
	return rules
}

func one(p *networkingac.NetworkPolicyPeerApplyConfiguration) []*networkingac.NetworkPolicyPeerApplyConfiguration {
	return []*networkingac.NetworkPolicyPeerApplyConfiguration{p}
}

func inNamespace(name string) *metaac.LabelSelectorApplyConfiguration {
	return metaac.LabelSelector().WithMatchLabels(map[string]string{labelNamespace: name})
}

// outsideOf returns all IPv4 and IPv6 addresses except these ranges. A host's connection to a published port can
// come from various addresses (of the engine's bridge or of a node), but none of them is a pod's.
func outsideOf(except []string) []*networkingac.NetworkPolicyPeerApplyConfiguration {
	four := networkingac.IPBlock().WithCIDR("0.0.0.0/0")
	six := networkingac.IPBlock().WithCIDR("::/0")
	for _, r := range except {
		switch prefix, err := netip.ParsePrefix(r); {
		case err != nil:
		case prefix.Addr().Is4():
			four.WithExcept(prefix.Masked().String())
		default:
			six.WithExcept(prefix.Masked().String())
		}
	}
	return []*networkingac.NetworkPolicyPeerApplyConfiguration{
		networkingac.NetworkPolicyPeer().WithIPBlock(four),
		networkingac.NetworkPolicyPeer().WithIPBlock(six),
	}
}

func addresses(list []Address) []*networkingac.NetworkPolicyPeerApplyConfiguration {
	return blocks(ranges(list))
}

// ranges returns a CIDR for each valid address.
func ranges(list []Address) []string {
	var cidrs []string
	for _, a := range list {
		if ip, err := netip.ParseAddr(a.IP); err == nil {
			cidrs = append(cidrs, netip.PrefixFrom(ip, ip.BitLen()).String())
		}
	}
	return cidrs
}

func blocks(cidrs []string) []*networkingac.NetworkPolicyPeerApplyConfiguration {
	var peers []*networkingac.NetworkPolicyPeerApplyConfiguration
	for _, cidr := range cidrs {
		peers = append(peers, networkingac.NetworkPolicyPeer().WithIPBlock(networkingac.IPBlock().WithCIDR(cidr)))
	}
	return peers
}
