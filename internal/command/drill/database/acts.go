package database

import (
	"context"
	"fmt"
	"strings"
	"time"

	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/drill"
	"github.com/paws360/pawskind/internal/stack/fault"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// act carries out an action that is not a declared fault. It returns when it happened, the target,
// and a function that undoes it after the scenario's hold, or nil.
func (r *Runner) act(
	ctx context.Context,
	s drill.Scenario,
) (at time.Time, target string, undo func(context.Context) error, err error) {
	switch s.Act {
	case drill.ActSwitchover:
		at = time.Now()
		target, err = r.Client.RunOperation(ctx, r.Env, kube.Operation{Kind: patroni.Switchover})
	case drill.ActDelete:
		at, target, err = r.remove(ctx, s.Target, nil)
	case drill.ActOperatorGone:
		// Undo it even if scaling down failed halfway.
		undo = func(ctx context.Context) error { return r.scaleOperator(ctx, 1) }
		if err = r.scaleOperator(ctx, 0); err != nil {
			return at, target, undo, err
		}
		at, target, err = r.remove(ctx, s.Target, ptr.To[int64](0))
	case drill.ActSleep:
		at, target = time.Now(), "the whole cluster"
		undo = r.Machine.Resume
		err = r.Machine.Pause(ctx)
	case drill.ActRestartNodes:
		at, target = time.Now(), "every node"
		err = r.Machine.Restart(ctx)
	case drill.ActParameter, drill.ActImage:
		at, target = time.Now(), "PostgreSQL"
		err = r.changeSpec(ctx, s.Act)
	case drill.ActRotateSecrets:
		at, target = time.Now(), "every secret"
		err = r.rotateSecrets(ctx)
	case drill.ActRollRedis:
		at, target = time.Now(), "Redis"
		err = r.changeSpec(ctx, s.Act)
	case drill.ActCertificates:
		at, target = time.Now(), "every member"
		err = r.renewCertificates(ctx)
	case drill.ActEvict:
		at, target, err = r.evict(ctx, s.Target)
	case drill.ActLoseData:
		at, target, err = r.loseData(ctx, s.Target)
	case drill.ActScale:
		at, target = time.Now(), "etcd, PostgreSQL and Redis"
		undo = func(ctx context.Context) error { return r.scale(ctx, 0) }
		if err = r.scale(ctx, 2); err == nil {
			err = r.awaitReconciled(ctx)
		}
	default:
		err = fmt.Errorf("scenario %s does nothing", s.Name)
	}
	return at, target, undo, err
}

// resolve returns the pods that a target currently selects.
func (r *Runner) resolve(ctx context.Context, target string) ([]v1alpha1.FaultPod, error) {
	list, err := r.Client.Select(ctx, r.Env.Namespace, "")
	if err != nil {
		return nil, err
	}
	env, err := r.Client.Environment(ctx, r.Env.Namespace, r.Env.Name)
	if err != nil {
		return nil, err
	}
	return fault.Resolve(target, fault.World{Pods: list, Leader: env.Status.Leader, RedisMaster: env.Status.RedisMaster})
}

// rotateSecrets rotates every secret and updates the Secret in the clients' pod at each phase.
func (r *Runner) rotateSecrets(ctx context.Context) error {
	phase := ""
	return r.Rotate(ctx, func(s v1alpha1.SecretsStatus) {
		if s.Phase != phase {
			phase = s.Phase
			// Best effort: without this, the kubelet updates the files a little later.
			_ = r.Client.RefreshSecrets(ctx, r.Env.Namespace, podName, phase)
		}
	})
}

// remove deletes the pods of a target; with grace nil, they keep their own grace period.
func (r *Runner) remove(ctx context.Context, target string, grace *int64) (time.Time, string, error) {
	found, err := r.resolve(ctx, target)
	if err != nil {
		return time.Time{}, "", err
	}
	at := time.Now()
	for _, pod := range found {
		err := r.Client.Kube.CoreV1().
			Pods(r.Env.Namespace).
			Delete(ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: grace})
		if err != nil && !apierrors.IsNotFound(err) {
			return at, "", fmt.Errorf("delete %s: %w", pod.Name, err)
		}
	}
	return at, found[0].Name, nil
}

// evict evicts the pod of a target, like a node drain.
func (r *Runner) evict(ctx context.Context, target string) (time.Time, string, error) {
	found, err := r.resolve(ctx, target)
	if err != nil {
		return time.Time{}, "", err
	}
	at, name := time.Now(), found[0].Name
	err = r.Client.Kube.PolicyV1().
		Evictions(r.Env.Namespace).
		Evict(ctx, &policyv1.Eviction{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: r.Env.Namespace}})
	if err != nil {
		return at, "", fmt.Errorf("evict %s: %w", name, err)
	}
	return at, name, nil
}

// deleteData deletes everything on a member's volume. It retries, because a running server may
// create files meanwhile, so that a folder is not empty.
const deleteData = `for _ in 1 2 3 4 5 6 7 8 9 10; do rm -rf /data/* && exit; done; exit 1`

// loseData deletes the data of the target's member and kills the member.
func (r *Runner) loseData(ctx context.Context, target string) (time.Time, string, error) {
	found, err := r.resolve(ctx, target)
	if err != nil {
		return time.Time{}, "", err
	}
	name := found[0].Name
	if err := r.Machine.Exec(ctx, r.Env.Namespace, name, "sh", "-c", deleteData); err != nil {
		return time.Time{}, "", err
	}
	component, _, _ := strings.Cut(target, "/")
	return r.remove(ctx, component+"/"+name, ptr.To[int64](0))
}

// awaitReconciled waits until the operator has applied the whole spec.
func (r *Runner) awaitReconciled(ctx context.Context) error {
	env, err := r.Client.AwaitEnvironment(ctx, r.Env.Namespace, r.Env.Name, func(e *v1alpha1.PawsEnvironment) bool {
		return settled(e) && meta.IsStatusConditionTrue(e.Status.Conditions, v1alpha1.ConditionReady)
	})
	if err != nil && env != nil {
		return fmt.Errorf("wait until the change is carried out: %s: %w", pending(env), err)
	}
	return err
}

// scaleOperator sets the operator's replicas and waits for them.
func (r *Runner) scaleOperator(ctx context.Context, replicas int32) error {
	deployments := r.Client.Kube.AppsV1().Deployments(render.OperatorNamespace)
	patch := fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas)
	if _, err := deployments.Patch(
		ctx,
		render.OperatorName,
		types.MergePatchType,
		patch,
		metav1.PatchOptions{},
	); err != nil {
		return fmt.Errorf("scale the operator to %d: %w", replicas, err)
	}
	for {
		d, err := deployments.Get(ctx, render.OperatorName, metav1.GetOptions{})
		if err == nil && d.Status.ReadyReplicas == replicas && d.Status.Replicas == replicas {
			return nil
		}
		if err := sleep.For(ctx, pollInterval); err != nil {
			return fmt.Errorf("wait for the operator to be scaled to %d: %w", replicas, err)
		}
	}
}

// scale sets every database to its original size plus more members.
func (r *Runner) scale(ctx context.Context, more int32) error {
	spec := r.Env.Spec
	patch := fmt.Sprintf(`{"spec":{"etcd":{"replicas":%d},"postgres":{"replicas":%d},"redis":{"replicas":%d}}}`,
		spec.Etcd.Replicas+more, spec.Postgres.Replicas+more, spec.Redis.Replicas+more)
	return r.Client.PatchEnvironment(ctx, r.Env.Namespace, r.Env.Name, patch)
}

// heal undoes the faults or the action and waits until the agents have removed them, even if the
// drill was interrupted.
func (r *Runner) heal(ctx context.Context, s drill.Scenario, undo func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanTimeout)
	defer cancel()
	if undo != nil {
		return undo(ctx)
	}
	if len(s.Faults) == 0 {
		return nil
	}
	names := faultNames(s)
	if _, err := r.Client.RemoveFaults(ctx, r.Env.Namespace, r.Env.Name, names); err != nil {
		return err
	}
	waiting, cancel := context.WithTimeout(ctx, faultTimeout)
	defer cancel()
	if _, err := r.Client.AwaitEnvironment(waiting, r.Env.Namespace, r.Env.Name, func(env *v1alpha1.PawsEnvironment) bool {
		return fault.Undone(env.Status, names)
	}); err != nil {
		return fmt.Errorf("undo the fault: %w", err)
	}
	return nil
}
