package controllers

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/isolation"
)

// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=nodes,verbs=list
// +kubebuilder:rbac:groups=discovery.k8s.io,resources=endpointslices,resourceNames=kubernetes,verbs=get

// reconcileIsolation applies the environment's network policies. In a new environment an error ends the
// reconcile, so that no workload starts without them.
func (r *Reconciler) reconcileIsolation(ctx context.Context, s *scope) (result, error) {
	found, err := r.isolate(ctx, s)
	if err == nil {
		return found, nil
	}
	etcd, readErr := r.statefulSet(ctx, s.env.Namespace, naming.StatefulSet(naming.Etcd))
	if readErr != nil || etcd == nil {
		err = block(fmt.Errorf("workloads wait for their network policies: %w", err))
	}
	return result{}, err
}

func (r *Reconciler) isolate(ctx context.Context, s *scope) (result, error) {
	var found result
	if r.WithoutPolicies {
		return found, r.removePolicies(ctx, s, nil)
	}
	around, err := r.around.get(ctx, r.Direct, r.now())
	if err != nil {
		return found, err
	}
	if r.Local { // on a shared cluster, another tenant's pod could get a member's address
		list := &corev1.PodList{}
		if err := r.List(ctx, list, client.InNamespace(s.env.Namespace), client.UnsafeDisableDeepCopy); err != nil {
			return found, fmt.Errorf("list the pods: %w", err)
		}
		around.Members, found.requeue = r.addresses.Update(s.env.Namespace, list.Items, r.now())
	}
	if err := r.applyAll(ctx, s, isolation.Policies(s.env, around)); err != nil {
		return found, err
	}
	return found, r.removePolicies(ctx, s, isolation.Names(s.env))
}

// removePolicies removes all but the wanted policies, such as those of apps that are no longer in the spec.
func (r *Reconciler) removePolicies(ctx context.Context, s *scope, wanted []string) error {
	kind := networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy")
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(networkingv1.SchemeGroupVersion.WithKind("NetworkPolicyList"))
	if err := r.List(ctx, list, client.InNamespace(s.env.Namespace),
		client.MatchingLabels(naming.Selector(s.env, isolation.Component))); err != nil {
		return fmt.Errorf("list the network policies: %w", err)
	}
	for _, p := range list.Items {
		if slices.Contains(wanted, p.Name) || !metav1.IsControlledBy(&p, s.env) {
			continue
		}
		if err := r.applier.remove(ctx, kind, types.NamespacedName{Namespace: p.Namespace, Name: p.Name}); err != nil {
			return err
		}
	}
	return nil
}

// surroundingsAge is how long facts about the cluster are cached. A new node starts a reconcile anyway,
// by its pods.
const surroundingsAge = 30 * time.Second

// surroundings caches what the policies need to know of the cluster.
type surroundings struct {
	mu      sync.Mutex
	cached  isolation.Cluster
	fetched time.Time
}

func (c *surroundings) get(ctx context.Context, reader client.Reader, now time.Time) (isolation.Cluster, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.fetched.IsZero() && now.Sub(c.fetched) < surroundingsAge {
		return c.cached, nil
	}
	nodes := &corev1.NodeList{}
	if err := reader.List(ctx, nodes); err != nil {
		return c.cached, fmt.Errorf("list the nodes for the pods' addresses: %w", err)
	}
	slice := &discoveryv1.EndpointSlice{}
	name := types.NamespacedName{Namespace: metav1.NamespaceDefault, Name: "kubernetes"}
	if err := reader.Get(ctx, name, slice); err != nil {
		return c.cached, fmt.Errorf("read the addresses of the API server: %w", err)
	}
	c.cached = isolation.Cluster{
		Operator: ownNamespace(), PodRanges: podRanges(nodes.Items), API: apiAddresses(slice),
		Kubelets: kubeletAddresses(nodes.Items),
	}
	c.fetched = now
	return c.cached, nil
}

// podRanges returns the CIDRs from which the nodes give pods their addresses.
func podRanges(nodes []corev1.Node) []string {
	var ranges []string
	for _, n := range nodes {
		ranges = append(ranges, n.Spec.PodCIDRs...)
	}
	slices.Sort(ranges)
	return slices.Compact(ranges)
}

func kubeletAddresses(nodes []corev1.Node) []isolation.Address {
	var list []isolation.Address
	for _, n := range nodes {
		for _, a := range n.Status.Addresses {
			if a.Type == corev1.NodeInternalIP || a.Type == corev1.NodeExternalIP {
				list = append(list, isolation.Address{IP: a.Address, Port: n.Status.DaemonEndpoints.KubeletEndpoint.Port})
			}
		}
	}
	return list
}

func apiAddresses(slice *discoveryv1.EndpointSlice) []isolation.Address {
	var list []isolation.Address
	for _, p := range slice.Ports {
		for _, e := range slice.Endpoints {
			for _, ip := range e.Addresses {
				list = append(list, isolation.Address{IP: ip, Port: ptr.Deref(p.Port, 443)})
			}
		}
	}
	slices.SortFunc(list, func(a, b isolation.Address) int { return strings.Compare(a.IP, b.IP) })
	return list
}

// defaultNamespace is the operator's namespace in the manifests of this repository.
const defaultNamespace = "pawskind-system"

// ownNamespace returns the namespace in which the operator runs.
func ownNamespace() string {
	content, err := os.ReadFile("/var/run/secrets/kubernetes.io/serviceaccount/namespace")
	if name := strings.TrimSpace(string(content)); err == nil && name != "" {
		return name
	}
	return defaultNamespace
}
