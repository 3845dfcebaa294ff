package dockerdns

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"

	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// Watcher keeps a relay in each pod of the node that belongs to a Service with naming.LabelAllPorts.
type Watcher struct {
	client.Reader
	Node string
	// Network opens the network namespace of a pod.
	Network func(uid string) (*os.File, error)
	// Server is the address of the cluster's DNS server.
	Server string
	relays map[types.UID]*relay
}

// ClusterServer returns the DNS server of a resolv.conf.
func ClusterServer(resolv string) (string, error) {
	text, err := os.ReadFile(resolv)
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == "nameserver" {
			return net.JoinHostPort(words[1], fmt.Sprint(dnsPort)), nil
		}
	}
	return "", fmt.Errorf("%s names no DNS server", resolv)
}

// SetupWithManager registers the controller. All events map to one request.
func (w *Watcher) SetupWithManager(mgr ctrl.Manager) error {
	one := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{}}
	})
	return ctrl.NewControllerManagedBy(mgr).Named("docker-dns").Watches(&discoveryv1.EndpointSlice{}, one).Complete(w)
}

// Reconcile starts the relays of new pods and ends those of deleted ones. A pod without a process yet is tried again.
func (w *Watcher) Reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	slices := &discoveryv1.EndpointSliceList{}
	if err := w.List(ctx, slices); err != nil {
		return ctrl.Result{}, fmt.Errorf("list EndpointSlices: %w", err)
	}
	present := podsOn(w.Node, slices.Items)
	for uid, r := range w.relays {
		if _, found := present[uid]; !found {
			r.close()
			delete(w.relays, uid)
		}
	}
	var failed error
	for uid, namespace := range present {
		if w.relays[uid] == nil {
			failed = errors.Join(failed, w.add(uid, namespace))
		}
	}
	return ctrl.Result{}, failed
}

func (w *Watcher) add(uid types.UID, namespace string) error {
	network, err := w.Network(string(uid))
	if err != nil {
		return err
	}
	defer func() { _ = network.Close() }()
	r, err := start(network, w.Server, namespace+".svc.cluster.local")
	if err != nil {
		return err
	}
	if w.relays == nil {
		w.relays = map[types.UID]*relay{}
	}
	w.relays[uid] = r
	return nil
}

// podsOn returns the pods of the endpoints on a node, with their namespaces.
func podsOn(node string, slices []discoveryv1.EndpointSlice) map[types.UID]string {
	pods := map[types.UID]string{}
	for _, s := range slices {
		for _, e := range s.Endpoints {
			if e.TargetRef != nil && ptr.Deref(e.NodeName, "") == node && !ptr.Deref(e.Conditions.Terminating, false) {
				pods[e.TargetRef.UID] = s.Namespace
			}
		}
	}
	return pods
}
