package kube

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/paws360/pawskind/internal/sleep"
)

// dnsPatch probes CoreDNS every second instead of every ten, because no member can resolve names
// before CoreDNS is ready. CoreDNS reaches the API by the node's name, which the engine resolves:
// the Service does not work before kube-proxy runs, and CoreDNS would then wait for its back-off.
// One replica is enough for one node.
const dnsPatch = `{"spec":{"replicas":%d,"template":{"spec":{"containers":[{
"name":"coredns","readinessProbe":{"periodSeconds":1},
"env":[{"name":"KUBERNETES_SERVICE_HOST","value":%q},{"name":"KUBERNETES_SERVICE_PORT","value":"6443"}]}]}}}}`

// cpuPatch sets the CPU request of a DaemonSet's container.
const cpuPatch = `{"spec":{"template":{"spec":{"containers":[{"name":%q,"resources":{"requests":{"cpu":%q}}}]}}}}`

// cpuRequests are the CPU requests of the cluster's network. kubeadm sets none for kube-proxy,
// which then gets almost no CPU time when a failover keeps all CPUs busy: Services were
// updated seconds late. The request of kindnet is lowered in return, because it is idle once pods
// have addresses. With these and the agent's, five members of each component must fit on two CPUs.
var cpuRequests = []struct{ daemonSet, container, cpu string }{
	{"kube-proxy", "kube-proxy", "60m"},
	{"kindnet", "kindnet-cni", "20m"}, // last, because the user may have removed it
}

// SetUpAddons configures CoreDNS, kindnet and kube-proxy, which kubeadm and kind create last. host
// is the name of the control plane node.
func (c *Client) SetUpAddons(ctx context.Context, nodes int, host string) error {
	options, apps := metav1.PatchOptions{FieldManager: FieldOwner}, c.Kube.AppsV1()
	err := retryUntilCreated(ctx, func() error { // kubeadm creates the configuration before the Deployment
		_, err := c.configureNames(ctx)
		return err
	})
	if err != nil {
		return fmt.Errorf("set up names with underscores: %w", err)
	}
	err = retryUntilCreated(ctx, func() error {
		patch := fmt.Appendf(nil, dnsPatch, min(nodes, 2), host)
		_, err := apps.Deployments("kube-system").Patch(ctx, "coredns", types.StrategicMergePatchType, patch, options)
		return err
	})
	if err != nil {
		return fmt.Errorf("set up the cluster's name servers: %w", err)
	}
	return retryUntilCreated(ctx, func() error { return c.RequestNetworkCPU(ctx) })
}

// RequestNetworkCPU sets the CPU requests of kindnet and kube-proxy. Their pods are replaced if they had others.
func (c *Client) RequestNetworkCPU(ctx context.Context) error {
	for _, share := range cpuRequests {
		patch := fmt.Appendf(nil, cpuPatch, share.container, share.cpu)
		if _, err := c.Kube.AppsV1().DaemonSets("kube-system").Patch(
			ctx, share.daemonSet, types.StrategicMergePatchType, patch, metav1.PatchOptions{FieldManager: FieldOwner},
		); err != nil {
			return fmt.Errorf("set up %s: %w", share.daemonSet, err)
		}
	}
	return nil
}

// retryUntilCreated repeats the change until its object exists and the API server permits the
// change.
func retryUntilCreated(ctx context.Context, change func() error) error {
	for {
		err := change()
		if !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return err
		}
		if pauseErr := sleep.For(ctx, 100*time.Millisecond); pauseErr != nil {
			return errors.Join(pauseErr, err)
		}
	}
}
