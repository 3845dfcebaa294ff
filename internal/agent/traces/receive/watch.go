package receive

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/paws360/pawskind/internal/agent/logs/collect"
	"github.com/paws360/pawskind/internal/agent/network/podnet"
	"github.com/paws360/pawskind/internal/naming"
)

// Watcher takes the spans of the node's pods with naming.LabelTraced. It listens in the network of each pod, so that no
// port is open to others, and so that each span's pod is certain.
type Watcher struct {
	// Reader reads the metadata of the node's pods.
	client.Reader
	// Network opens the network namespace of a pod.
	Network func(uid string) (*os.File, error)
	// Search is the address of VictoriaLogs.
	Search  string
	Members *Members
	servers map[types.UID]*http.Server
}

// startPause is the time between two attempts to listen in a pod that starts.
const startPause = 500 * time.Millisecond

func traced(pod client.Object) bool { return pod.GetLabels()[naming.LabelTraced] == "true" }

// SetupWithManager registers the controller. All events map to one request.
func (w *Watcher) SetupWithManager(mgr ctrl.Manager) error {
	one := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{}}
	})
	return ctrl.NewControllerManagedBy(mgr).Named("traces").
		Watches(collect.PodMetadata(), one, builder.WithPredicates(predicate.NewPredicateFuncs(traced))).Complete(w)
}

// Reconcile listens in new pods and stops for deleted ones.
func (w *Watcher) Reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	pods := &metav1.PartialObjectMetadataList{}
	pods.SetGroupVersionKind(collect.PodMetadata().GroupVersionKind())
	if err := w.List(ctx, pods, client.MatchingLabels{naming.LabelTraced: "true"}); err != nil {
		return ctrl.Result{}, fmt.Errorf("list the traced pods: %w", err)
	}
	present := map[types.UID]bool{}
	var again ctrl.Result
	var failed error
	for i := range pods.Items {
		pod := &pods.Items[i]
		present[pod.UID] = true
		if w.servers[pod.UID] != nil {
			continue
		}
		err := w.listen(pod)
		if errors.Is(err, fs.ErrNotExist) { // the pod has no process yet
			again.RequeueAfter = startPause
			continue
		}
		failed = errors.Join(failed, err)
	}
	for uid, s := range w.servers {
		if !present[uid] {
			_ = s.Close()
			delete(w.servers, uid)
		}
	}
	return again, failed
}

func (w *Watcher) listen(pod *metav1.PartialObjectMetadata) error {
	network, err := w.Network(string(pod.UID))
	if err != nil {
		return err
	}
	defer func() { _ = network.Close() }()
	var listener net.Listener
	err = podnet.Inside(network, func() (err error) {
		listener, err = net.Listen("tcp4", Address)
		return err
	})
	if err != nil {
		return fmt.Errorf("listen for the spans of %s: %w", pod.Name, err)
	}
	s := &server{
		namespace: pod.Namespace, service: pod.Labels[naming.LabelComponent], pod: pod.Name, url: w.Search,
		member: w.Members.At,
	}
	if w.servers == nil {
		w.servers = map[types.UID]*http.Server{}
	}
	w.servers[pod.UID] = s.serve(listener)
	return nil
}
