package isolation

import (
	"net/netip"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/utils/ptr"
)

// appsReach reports whether the policy of the apps allows a TCP connection to an address.
func appsReach(t *testing.T, cluster Cluster, address string) bool {
	target := netip.MustParseAddrPort(address)
	number := int32(target.Port())
	within := func(cidr string) bool { return netip.MustParsePrefix(cidr).Contains(target.Addr()) }
	policies := decoded(t, environment(), cluster)
	i := slices.IndexFunc(policies, func(p networkingv1.NetworkPolicy) bool { return p.Name == apps.policyName() })
	return slices.ContainsFunc(policies[i].Spec.Egress, func(rule networkingv1.NetworkPolicyEgressRule) bool {
		return slices.ContainsFunc(rule.To, func(p networkingv1.NetworkPolicyPeer) bool {
			return p.IPBlock != nil && within(p.IPBlock.CIDR) && !slices.ContainsFunc(p.IPBlock.Except, within)
		}) && slices.ContainsFunc(rule.Ports, func(p networkingv1.NetworkPolicyPort) bool {
			return *p.Protocol == corev1.ProtocolTCP && p.Port.IntVal <= number &&
				number <= ptr.Deref(p.EndPort, p.Port.IntVal)
		})
	})
}

func TestPolicies_KeepAppsFromKubernetes(t *testing.T) {
	for address, want := range map[string]bool{
		"172.18.0.2:6443": false, "172.18.0.2:2379": false, "172.18.0.2:2380": false, "172.18.0.2:10250": false,
		"172.18.0.3:10250": false, "172.18.0.3:1": true, "172.18.0.3:4317": true, "172.18.0.2:6444": true,
		"172.18.0.2:65535": true, "172.18.0.1:6443": true, "192.0.2.1:6443": true, "192.0.2.1:443": true,
	} {
		require.Equal(t, want, appsReach(t, kindCluster, address), address)
	}
}

// The API server of a hosted cluster is no node, and a node that has just joined reports no port.
func TestPolicies_KeepAppsFromAHostedAPIServer(t *testing.T) {
	hosted := Cluster{
		PodRanges: kindCluster.PodRanges, API: []Address{{IP: "2001:db8::1", Port: 443}},
		Kubelets: []Address{{IP: "192.0.2.7"}},
	}
	require.False(t, appsReach(t, hosted, "[2001:db8::1]:443"))
	require.True(t, appsReach(t, hosted, "[2001:db8::2]:443"))
	require.True(t, appsReach(t, hosted, "192.0.2.7:1"))
}
