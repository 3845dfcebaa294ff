package allports

import (
	"context"
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/paws360/pawskind/internal/naming"
)

// Watcher applies the routes of all Services with naming.LabelAllPorts on one node.
type Watcher struct {
	client.Reader
	// Network is the file of the node's network namespace.
	Network string
	// applied is nil until the first routes are applied.
	applied []Route
}

// Selected selects the objects that the Watcher reads. EndpointSlices have the labels of their Service.
func Selected() cache.ByObject {
	return cache.ByObject{Label: labels.SelectorFromSet(labels.Set{naming.LabelAllPorts: "true"})}
}

// SetupWithManager registers the controller. All events map to one request. There is also one at the start, which
// removes the rules of Services that were deleted while no agent ran.
func (w *Watcher) SetupWithManager(mgr ctrl.Manager) error {
	one := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{}}
	})
	start := source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		queue.Add(reconcile.Request{})
		return nil
	})
	return ctrl.NewControllerManagedBy(mgr).Named("all-ports").
		Watches(&corev1.Service{}, one).Watches(&discoveryv1.EndpointSlice{}, one).WatchesRawSource(start).Complete(w)
}

// Reconcile applies the routes if they have changed.
func (w *Watcher) Reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	services, endpoints := &corev1.ServiceList{}, &discoveryv1.EndpointSliceList{}
	if err := w.List(ctx, services); err != nil {
		return ctrl.Result{}, fmt.Errorf("list Services: %w", err)
	}
	if err := w.List(ctx, endpoints); err != nil {
		return ctrl.Result{}, fmt.Errorf("list EndpointSlices: %w", err)
	}
	routes := Routes(services.Items, endpoints.Items)
	if reflect.DeepEqual(routes, w.applied) {
		return ctrl.Result{}, nil
	}
	if err := Apply(w.Network, routes); err != nil {
		return ctrl.Result{}, err
	}
	w.applied = routes
	return ctrl.Result{}, nil
}
