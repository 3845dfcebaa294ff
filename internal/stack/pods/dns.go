package pods

import coreac "k8s.io/client-go/applyconfigurations/core/v1"

// DNS returns resolver options that limit the time of a lookup. The databases block during a lookup. The name of a
// member that is down is also sent to DNS servers outside of the cluster, which may not answer.
func DNS() *coreac.PodDNSConfigApplyConfiguration {
	return coreac.PodDNSConfig().WithOptions(
		coreac.PodDNSConfigOption().WithName("timeout").WithValue("1"),
		coreac.PodDNSConfigOption().WithName("attempts").WithValue("1"))
}
