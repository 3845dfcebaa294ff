package controllers

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/fault"
	"github.com/paws360/pawskind/internal/stack/health"
)

// reconcileChaos takes the next step of each declared fault. Faults inside a pod are injected by the
// agents, which read them from the status.
func (r *Reconciler) reconcileChaos(ctx context.Context, s *scope) (result, error) {
	status := s.env.Status
	if len(s.env.Spec.Chaos) == 0 && len(status.Chaos) == 0 && len(status.Agents) == 0 {
		return result{}, nil
	}
	world, err := r.faultTargets(ctx, s)
	if err != nil {
		return result{}, err
	}
	plan := fault.Next(fault.Situation{
		World: world, Local: r.Local, Now: r.now(),
		Spec: s.env.Spec.Chaos, Status: status.Chaos, Agents: status.Agents,
	})
	found := result{faults: &plan, requeue: plan.RequeueAfter}
	for _, pod := range plan.Kill {
		if err := r.kill(ctx, world.Pods, pod); err != nil {
			return found, err
		}
		r.failpoint(failKilled)
	}
	return found, nil
}

// faultTargets returns the pods that a fault can name, and their roles.
func (r *Reconciler) faultTargets(ctx context.Context, s *scope) (fault.World, error) {
	list := &corev1.PodList{}
	ours := client.MatchingLabels{naming.LabelEnvironment: s.env.Name}
	if err := r.List(ctx, list, client.InNamespace(s.env.Namespace), ours); err != nil {
		return fault.World{}, fmt.Errorf("list the pods: %w", err)
	}
	w := fault.World{Pods: list.Items, EtcdLeader: etcdLeader(s)}
	if slices.ContainsFunc(s.env.Spec.Chaos, func(f v1alpha1.FaultSpec) bool {
		return f.Target == fault.Operator || fault.ConcernsClients(f.Kind)
	}) {
		operator, err := r.operatorPods(ctx)
		if err != nil {
			return fault.World{}, err
		}
		w.Pods = append(w.Pods, operator...)
	}
	if s.snapshot == nil {
		return w, nil
	}
	w.Leader, w.RedisMaster = s.snapshot.Report.Leader, s.snapshot.Report.RedisMaster
	if leader, known := s.snapshot.Postgres.Member(w.Leader); known {
		for _, standby := range leader.Standbys {
			if standby.Acknowledges() {
				w.SyncStandbys = append(w.SyncStandbys, standby.Name)
			}
		}
	}
	return w, nil
}

// operatorPods returns the operator's own pods, labelled as a target of faults.
func (r *Reconciler) operatorPods(ctx context.Context) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	operator := client.MatchingLabels{"app.kubernetes.io/name": "pawskind"}
	if err := r.List(ctx, list, client.InNamespace(ownNamespace()), operator); err != nil {
		return nil, fmt.Errorf("find the operator's pod: %w", err)
	}
	pods := make([]corev1.Pod, len(list.Items))
	for i := range list.Items {
		list.Items[i].DeepCopyInto(&pods[i]) // the listed objects belong to the cache
		pods[i].Labels[naming.LabelComponent] = fault.Operator
	}
	return pods, nil
}

// kill deletes the target without a grace period if it is in the list. A newer pod of the same name is
// not deleted. The operator's own pod is in another namespace than the others.
func (r *Reconciler) kill(ctx context.Context, list []corev1.Pod, target v1alpha1.FaultPod) error {
	uid := types.UID(target.UID)
	i := slices.IndexFunc(list, func(p corev1.Pod) bool { return p.UID == uid })
	if i < 0 {
		return nil
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: list[i].Namespace, Name: target.Name}}
	err := r.Delete(ctx, pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &uid})
	if client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
		return fmt.Errorf("delete pod %s: %w", target.Name, err)
	}
	return nil
}

// setChaos writes the state of the faults. The condition ChaosActive exists once a fault was declared.
func setChaos(s *scope) {
	if s.faults != nil {
		s.env.Status.Chaos = s.faults.Statuses
	}
	faults := s.env.Status.Chaos
	if len(faults) == 0 && meta.FindStatusCondition(s.env.Status.Conditions, v1alpha1.ConditionChaosActive) == nil {
		return
	}
	status, reason, message := metav1.ConditionFalse, v1alpha1.ReasonNoFaults, "no fault is active"
	active, summary := fault.Active(faults, s.env.Status.Agents)
	switch {
	case active:
		status, reason, message = metav1.ConditionTrue, v1alpha1.ReasonFaultsActive, summary
	case anyFault(faults, v1alpha1.FaultRefused):
		reason, message = v1alpha1.ReasonFaultsRefused, "this cluster is not marked as local: faults are refused"
	case anyFault(faults, v1alpha1.FaultFailed, v1alpha1.FaultNotSupported):
		reason, message = v1alpha1.ReasonFaultFailed, "a fault could not be injected: see status.chaos"
	}
	s.set(v1alpha1.ConditionChaosActive, status, reason, message)
}

func anyFault(list []v1alpha1.FaultStatus, states ...v1alpha1.FaultState) bool {
	return slices.ContainsFunc(list, func(f v1alpha1.FaultStatus) bool { return slices.Contains(states, f.State) })
}

// recordFaults records an event for each fault that changed its state.
func (r *Reconciler) recordFaults(before, after *v1alpha1.PawsEnvironment) {
	old := map[string]v1alpha1.FaultState{}
	for _, f := range before.Status.Chaos {
		old[f.Name] = f.State
	}
	for _, f := range after.Status.Chaos {
		if old[f.Name] == f.State {
			continue
		}
		kind := corev1.EventTypeWarning
		if f.State == v1alpha1.FaultUndone {
			kind = corev1.EventTypeNormal
		}
		r.Recorder.Eventf(after, nil, kind, "Fault"+string(f.State), "Chaos", "%s",
			health.Excerpt("fault "+f.Name+": "+f.Message, health.MaxNote))
	}
	for name := range old {
		if !slices.ContainsFunc(after.Status.Chaos, func(f v1alpha1.FaultStatus) bool { return f.Name == name }) {
			r.Recorder.Eventf(after, nil, corev1.EventTypeNormal, "FaultRemoved", "Chaos", "fault %s was undone", name)
		}
	}
}
