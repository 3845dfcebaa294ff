package controllers

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// members lists the pods of a component.
func (r *Reconciler) members(
	ctx context.Context,
	env *v1alpha1.PawsEnvironment,
	component string,
) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	if err := r.List(
		ctx,
		list,
		client.InNamespace(env.Namespace),
		client.MatchingLabels(naming.Selector(env, component)),
	); err != nil {
		return nil, fmt.Errorf("list the pods of %s: %w", component, err)
	}
	return slices.DeleteFunc(list.Items, pods.IsIdleRelay), nil
}

func (r *Reconciler) deletePod(ctx context.Context, namespace, name string) error {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	if err := r.Delete(ctx, pod); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete pod %s: %w", name, err)
	}
	return nil
}

func or(value, otherwise string) string {
	if value != "" {
		return value
	}
	return otherwise
}
