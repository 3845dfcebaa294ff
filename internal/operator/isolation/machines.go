package isolation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/naming"
)

// machines returns the addresses of the nodes and of the API server as sorted CIDRs.
func (c Cluster) machines() []string {
	cidrs := ranges(slices.Concat(c.API, c.Kubelets))
	slices.Sort(cidrs)
	return slices.Compact(cidrs)
}

// openPorts returns the ports of the machines that apps may reach: all but those of the API server, the kubelets and
// Kubernetes' own etcd. Apps have no credentials for these.
func (c Cluster) openPorts() []port {
	const highest = 65535
	closed := []int32{naming.PortEtcdClient, naming.PortEtcdPeer, highest + 1}
	for _, a := range slices.Concat(c.API, c.Kubelets) {
		closed = append(closed, a.Port)
	}
	slices.Sort(closed)
	open, first := []port{{corev1.ProtocolUDP, 1, highest}}, int32(1)
	for _, number := range closed {
		if first < number {
			open = append(open, port{corev1.ProtocolTCP, first, number - 1})
		}
		first = number + 1
	}
	return open
}
