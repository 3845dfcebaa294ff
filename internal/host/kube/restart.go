package kube

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Restart restarts a service or one of its pods, and waits until it is ready again. Members restart one at a time, the
// leader last.
func (c *Client) Restart(ctx context.Context, namespace, service string, p *progress.Progress) error {
	list, err := c.Select(ctx, namespace, service)
	if err != nil {
		return err
	}
	if own := slices.DeleteFunc(slices.Clone(list), pods.IsRelay); len(own) > 0 {
		list = own
	}
	whole := list[0].Labels[naming.LabelComponent] == service
	switch {
	case whole && isJob(&list[0]):
		p.Show(10, "Running %s again", service)
		err = c.RunAgain(ctx, namespace, service)
	case whole && IsApp(&list[0]):
		p.Show(10, "Restarting %s", service)
		err = c.Roll(ctx, namespace, service)
	default:
		err = c.replaceAll(ctx, list, p)
	}
	if err != nil {
		return problem.OrInterrupted(ctx, err)
	}
	return nil
}

// replaceAll replaces members one at a time.
func (c *Client) replaceAll(ctx context.Context, members []corev1.Pod, p *progress.Progress) error {
	leadersLast(members)
	for i := range members {
		p.Show(100*i/len(members), "Restarting %s (%d/%d)", members[i].Name, i+1, len(members))
		if err := c.replace(ctx, &members[i]); err != nil {
			return err
		}
	}
	return nil
}

// leadersLast sorts members so that the PostgreSQL leader and the Redis master restart last. This
// way there is only one failover.
func leadersLast(members []corev1.Pod) {
	leads := func(p corev1.Pod) int {
		if naming.Leads(p.Labels[naming.LabelRole]) {
			return 1
		}
		return 0
	}
	slices.SortFunc(members, func(a, b corev1.Pod) int {
		return cmp.Or(cmp.Compare(leads(a), leads(b)), cmp.Compare(a.Name, b.Name))
	})
}

// isJob reports whether the pod belongs to a Job, which an app that runs once has.
func isJob(pod *corev1.Pod) bool {
	owner := metav1.GetControllerOf(pod)
	return owner != nil && owner.Kind == "Job"
}

// RunAgain deletes the Job of an app and waits until the operator's new one has succeeded.
func (c *Client) RunAgain(ctx context.Context, namespace, name string) error {
	jobs := c.Kube.BatchV1().Jobs(namespace)
	before, err := jobs.Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("read the job %s: %w", name, err)
	}
	background := metav1.DeletePropagationBackground
	if err := jobs.Delete(ctx, name, metav1.DeleteOptions{PropagationPolicy: &background}); err != nil {
		return fmt.Errorf("delete the job %s: %w", name, err)
	}
	for {
		job, err := jobs.Get(ctx, name, metav1.GetOptions{})
		if err == nil && job.UID != before.UID && job.Status.Succeeded > 0 {
			return nil
		}
		if err := sleep.For(ctx, 300*time.Millisecond); err != nil {
			return problem.New(problem.EnvironmentTimeout, "%s has not finished", name)
		}
	}
}

// replace evicts a member and waits until the new pod is ready. If a disruption budget forbids the
// eviction, it retries.
func (c *Client) replace(ctx context.Context, pod *corev1.Pod) error {
	eviction := &policyv1.Eviction{
		ObjectMeta:    metav1.ObjectMeta{Name: pod.Name, Namespace: pod.Namespace},
		DeleteOptions: &metav1.DeleteOptions{Preconditions: &metav1.Preconditions{UID: &pod.UID}},
	}
	for {
		err := c.Kube.PolicyV1().Evictions(pod.Namespace).Evict(ctx, eviction)
		if err == nil || apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
			break
		}
		if !apierrors.IsTooManyRequests(err) {
			return fmt.Errorf("restart %s: %w", pod.Name, err)
		}
		if err := sleep.For(ctx, time.Second); err != nil {
			return problem.New(problem.EnvironmentTimeout, "%s was not restarted: another member of its component is down",
				pod.Name)
		}
	}
	for {
		successor, err := c.Kube.CoreV1().Pods(pod.Namespace).Get(ctx, pod.Name, metav1.GetOptions{})
		if err == nil && successor.UID != pod.UID && pods.IsReady(successor) {
			return nil
		}
		if err := sleep.For(ctx, 300*time.Millisecond); err != nil {
			what := "its successor is not there yet"
			if successor != nil {
				what = pods.Waiting(successor)
			}
			return problem.New(problem.EnvironmentTimeout, "%s did not become ready after the restart: %s", pod.Name, what)
		}
	}
}
