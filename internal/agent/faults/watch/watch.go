package watch

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/paws360/pawskind/api/v1alpha1"
	ac "github.com/paws360/pawskind/api/v1alpha1/applyconfiguration/api/v1alpha1"
	"github.com/paws360/pawskind/internal/agent/faults/inject"
)

// Injector injects and undoes faults until exactly the wanted ones are active on the node.
type Injector interface {
	Reconcile(ctx context.Context, want []inject.Fault) []inject.Status
}

// Watcher reconciles all environments' faults on one node.
type Watcher struct {
	client.Client
	Node     string
	Injector Injector
	// Pressure returns what is used close to its limit, for the environment in a namespace. It may be nil.
	Pressure func(namespace string) []string
	// Wake delivers an event when Pressure has changed. It may be nil.
	Wake <-chan event.GenericEvent
	// Now returns the current time.
	Now func() time.Time
	// Stuck is called if the Injector takes longer than stuckAfter.
	Stuck func()
}

// stuckAfter is much longer than any reconciliation: the slowest step, freezing a pod, has a
// timeout of 5 s.
const stuckAfter = 2 * time.Minute

// activeInterval is how often active faults are checked.
const activeInterval = time.Second

// SetupWithManager registers the controller. Events of all environments map to one request, because
// Injector.Reconcile needs the complete list of faults.
func (w *Watcher) SetupWithManager(mgr ctrl.Manager) error {
	one := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{}}
	})
	builder := ctrl.NewControllerManagedBy(mgr).Named("faults").Watches(&v1alpha1.PawsEnvironment{}, one)
	if w.Wake != nil {
		builder = builder.WatchesRawSource(source.Channel(w.Wake, one))
	}
	return builder.Complete(w)
}

// Reconcile injects the declared faults, undoes all others, and reports their status.
func (w *Watcher) Reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	list := &v1alpha1.PawsEnvironmentList{}
	if err := w.List(ctx, list); err != nil {
		return ctrl.Result{}, fmt.Errorf("list environments: %w", err)
	}
	want := Want(list.Items, w.Node, w.Now())
	active := w.inject(ctx, want)
	failed := false
	for i := range list.Items {
		if err := w.report(ctx, &list.Items[i], active); err != nil {
			log.FromContext(ctx).Error(err, "failed to report the faults")
			failed = true
		}
	}
	if failed || len(active) > 0 { // returning an error would delay the end of a fault by exponential backoff
		return ctrl.Result{RequeueAfter: activeInterval}, nil
	}
	return ctrl.Result{}, nil
}

// inject calls the Injector. If that takes too long, Stuck must restart the agent, which then finds
// the active faults and undoes them when they are due.
func (w *Watcher) inject(ctx context.Context, want []inject.Fault) []inject.Status {
	if w.Stuck != nil {
		stuck := time.AfterFunc(stuckAfter, w.Stuck)
		defer stuck.Stop()
	}
	return w.Injector.Reconcile(ctx, want)
}

// report updates this node's part of an environment's status if it has changed.
func (w *Watcher) report(ctx context.Context, env *v1alpha1.PawsEnvironment, active []inject.Status) error {
	faults, reported := faultsOf(env, active), w.reported(env)
	var pressure []string
	if w.Pressure != nil {
		pressure = w.Pressure(env.Namespace)
	}
	if reflect.DeepEqual(plain(reported.Faults), plain(faults)) && slices.Equal(reported.Pressure, pressure) {
		return nil
	}
	status := ac.PawsEnvironmentStatus()
	if len(faults)+len(pressure) > 0 {
		node := ac.AgentStatus().WithNode(w.Node).WithPressure(pressure...)
		for _, f := range faults {
			node.WithFaults(ac.AgentFault().WithID(f.ID).WithState(f.State).WithMessage(f.Message).WithSince(f.Since))
		}
		status.WithAgents(node)
	}
	config := ac.PawsEnvironment(env.Name, env.Namespace).WithStatus(status)
	err := w.Status().Apply(ctx, config, client.FieldOwner("pawskind-agent-"+w.Node), client.ForceOwnership)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("report the state of %s/%s: %w", env.Namespace, env.Name, err)
	}
	return nil
}

func (w *Watcher) reported(env *v1alpha1.PawsEnvironment) v1alpha1.AgentStatus {
	for _, a := range env.Status.Agents {
		if a.Node == w.Node {
			return a
		}
	}
	return v1alpha1.AgentStatus{}
}

// faultsOf returns the faults that belong to the environment.
func faultsOf(env *v1alpha1.PawsEnvironment, active []inject.Status) []v1alpha1.AgentFault {
	var faults []v1alpha1.AgentFault
	for _, s := range active {
		name, found := strings.CutPrefix(s.ID, prefix(env))
		if !found {
			continue
		}
		faults = append(faults, v1alpha1.AgentFault{
			ID: name, State: v1alpha1.FaultState(s.State), Message: s.Message,
			Since: metav1.NewMicroTime(s.Since.Truncate(time.Microsecond)),
		})
	}
	slices.SortFunc(faults, func(a, b v1alpha1.AgentFault) int { return strings.Compare(a.ID, b.ID) })
	return faults
}

// plain removes the times, because the API server stores them with a different precision.
func plain(faults []v1alpha1.AgentFault) []v1alpha1.AgentFault {
	list := make([]v1alpha1.AgentFault, len(faults))
	for i, f := range faults {
		f.Since = metav1.MicroTime{}
		list[i] = f
	}
	return list
}
