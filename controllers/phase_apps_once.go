package controllers

import (
	"context"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=list;watch;create;patch;delete

var jobKind = batchv1.SchemeGroupVersion.WithKind("Job")

// runOnce starts a one-time app if it has not run with its current spec.
func (r *Reconciler) runOnce(ctx context.Context, s *scope, spec v1alpha1.AppSpec, start app.StartConfig) error {
	key := types.NamespacedName{Namespace: s.env.Namespace, Name: spec.Name}
	job, err := r.applier.live(ctx, objectKey{jobKind, key})
	if err != nil {
		return err
	}
	if job != nil && pods.Controlled(s.env, job) {
		if app.IsCurrent(spec, job.Annotations) {
			return nil
		}
		// The pods of a job cannot be changed. Its deletion starts the next reconcile.
		return r.applier.remove(ctx, jobKind, key)
	}
	return r.applyOne(ctx, s, app.Job(s.env, spec, start))
}

// finishedApps returns for each one-time app whether it has succeeded with its current spec.
func (r *Reconciler) finishedApps(ctx context.Context, env *v1alpha1.PawsEnvironment) (map[string]bool, error) {
	finished := map[string]bool{}
	for _, spec := range env.Spec.Apps {
		if !spec.Once {
			continue
		}
		list, err := r.members(ctx, env, spec.Name)
		if err != nil {
			return nil, err
		}
		finished[spec.Name] = slices.ContainsFunc(list, func(pod corev1.Pod) bool { return app.Finished(spec, &pod) })
	}
	return finished, nil
}
