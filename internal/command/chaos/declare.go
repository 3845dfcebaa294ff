// Package chaos declares faults in an environment, and waits until they are active or undone.
package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/fault"
)

// Options describe a fault.
type Options struct {
	Kind   v1alpha1.FaultKind
	Target string
	// Name is generated from kind and target if it is empty.
	Name      string
	From      []string
	Direction v1alpha1.FaultDirection
	CPU       int32
	// AllProcesses makes a crash kill every process of the container.
	AllProcesses bool
	Delay        time.Duration
	Duration     time.Duration
}

// timeout limits the wait for one change.
const timeout = 20 * time.Second

// Spec returns the fault as an environment declares it. now becomes part of a generated name.
func (o Options) Spec(now time.Time) v1alpha1.FaultSpec {
	fault := v1alpha1.FaultSpec{
		Name:         o.Name,
		Kind:         o.Kind,
		Target:       o.Target,
		From:         o.From,
		Direction:    o.Direction,
		AllProcesses: o.AllProcesses,
	}
	if fault.Name == "" {
		word := strings.ToLower(string(o.Kind)) + "-" + strings.ReplaceAll(o.Target, "/", "-")
		fault.Name = fmt.Sprintf("%.30s-%s", word, now.Format("150405"))
	}
	if o.Duration > 0 {
		fault.Duration = &metav1.Duration{Duration: o.Duration}
	}
	if o.CPU > 0 {
		fault.CPUPercent = &o.CPU
	}
	if o.Delay > 0 {
		fault.Delay = &metav1.Duration{Duration: o.Delay}
	}
	return fault
}

// Meaning names the pods that a target currently selects.
func Meaning(
	ctx context.Context,
	client *kube.Client,
	env *v1alpha1.PawsEnvironment,
	target string,
) string {
	pods, err := client.Select(ctx, env.Namespace, "")
	if err != nil {
		return target
	}
	world := fault.World{Pods: pods, Leader: env.Status.Leader, RedisMaster: env.Status.RedisMaster}
	for _, m := range env.Status.Members {
		if m.Component == "etcd" && m.Role == "leader" {
			world.EtcdLeader = m.Name
		}
	}
	found, err := fault.Resolve(target, world)
	if err != nil {
		return target
	}
	names := make([]string, len(found))
	for i, pod := range found {
		names[i] = pod.Name
	}
	return strings.Join(names, ", ")
}

// Describe says what a fault does to the pods that its target means.
func Describe(f v1alpha1.FaultSpec, meaning string) string {
	what := strings.ToLower(string(f.Kind)) + " " + f.Target
	if !slices.Contains(fault.PodKinds(), f.Kind) {
		what = "inject " + fault.Command(f.Kind) + " into " + f.Target
	}
	if meaning != f.Target {
		what += " (now " + meaning + ")"
	}
	if len(f.From) > 0 {
		what += " from " + strings.Join(f.From, ", ")
	}
	if f.Duration != nil {
		what += " for " + f.Duration.Duration.String()
	}
	return what
}

// Inject declares a fault and waits until it is done or active. A fault that fails is removed again.
func Inject(
	ctx context.Context, client *kube.Client, env *v1alpha1.PawsEnvironment, declared v1alpha1.FaultSpec,
) (v1alpha1.FaultStatus, error) {
	if err := client.AddFault(ctx, env.Namespace, env.Name, declared); err != nil {
		return v1alpha1.FaultStatus{}, err
	}
	status, err := await(ctx, client, env, declared.Name)
	if err != nil {
		return status, err
	}
	if err := failure(status); err != nil {
		return status, errors.Join(err, Undo(ctx, client, env, []string{declared.Name}))
	}
	return status, nil
}

func await(
	ctx context.Context,
	client *kube.Client,
	env *v1alpha1.PawsEnvironment,
	name string,
) (v1alpha1.FaultStatus, error) {
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var status v1alpha1.FaultStatus
	_, err := client.AwaitEnvironment(waiting, env.Namespace, env.Name, func(e *v1alpha1.PawsEnvironment) bool {
		for _, f := range fault.Statuses(e.Status) {
			if f.Name == name {
				status = f
			}
		}
		return status.State != "" && status.State != v1alpha1.FaultPending
	})
	switch {
	case err == nil:
		return status, nil
	case ctx.Err() != nil:
		return status, problem.New(problem.Interrupted, "interrupted: the fault %s stays active", name).
			Do("Undo it with: pawskind chaos restore %s", name)
	}
	_, _ = client.RemoveFaults(ctx, env.Namespace, env.Name, []string{name})
	return status, problem.New(problem.FaultFailed, "the fault was not injected within %s: %s", timeout,
		cmp.Or(status.Message, "the operator did not respond"))
}

func failure(status v1alpha1.FaultStatus) error {
	switch status.State {
	case v1alpha1.FaultRefused:
		return problem.New(problem.FaultRefused, "%s", status.Message)
	case v1alpha1.FaultFailed:
		return problem.New(problem.FaultFailed, "%s", status.Message)
	case v1alpha1.FaultNotSupported:
		return problem.New(problem.FaultNotSupported, "%s", status.Message)
	}
	return nil
}

// Undo removes faults and waits until they are undone.
func Undo(ctx context.Context, client *kube.Client, env *v1alpha1.PawsEnvironment, names []string) error {
	if _, err := client.RemoveFaults(ctx, env.Namespace, env.Name, names); err != nil {
		return err
	}
	return AwaitUndone(ctx, client, env, names)
}

// Remove removes the named faults, or all, and returns their names. AwaitUndone waits until they are undone.
func Remove(
	ctx context.Context, client *kube.Client, env *v1alpha1.PawsEnvironment, names []string,
) ([]string, error) {
	removed, err := client.RemoveFaults(ctx, env.Namespace, env.Name, names)
	for _, name := range names {
		if err == nil && !slices.Contains(removed, name) {
			err = problem.New(problem.FaultMissing, "there is no fault %s", name)
		}
	}
	return removed, err
}

// AwaitUndone waits until removed faults are gone from the status.
func AwaitUndone(ctx context.Context, client *kube.Client, env *v1alpha1.PawsEnvironment, names []string) error {
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_, err := client.AwaitEnvironment(waiting, env.Namespace, env.Name,
		func(e *v1alpha1.PawsEnvironment) bool { return fault.Undone(e.Status, names) })
	if err != nil {
		return problem.New(problem.FaultFailed, "some faults are not undone yet").
			Do("See pawskind chaos status, and pawskind logs agent").
			Because(err)
	}
	return nil
}
