package controllers

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/app"
)

// handleEnded notes in its pods that an app has ended by itself. If it has ended with its node, it deletes them, so
// that the Deployment creates new ones.
func (r *Reconciler) handleEnded(
	ctx context.Context, env *v1alpha1.PawsEnvironment, spec v1alpha1.AppSpec,
) (result, error) {
	var found result
	list, err := r.members(ctx, env, spec.Name)
	for i := range list {
		pod := &list[i]
		value, certain := app.EndToNote(pod)
		switch wait := certain.Sub(r.now()); {
		case !pod.DeletionTimestamp.IsZero():
		case app.Interrupted(spec, pod):
			err = errors.Join(err, r.deletePod(ctx, pod.Namespace, pod.Name))
		case value == "":
		case wait > 0:
			found.requeueAfter(wait)
		default:
			err = errors.Join(err, r.noteEnd(ctx, pod, value))
		}
	}
	return found, err
}

func (r *Reconciler) noteEnd(ctx context.Context, pod *corev1.Pod, value string) error {
	before := pod.DeepCopy()
	metav1.SetMetaDataAnnotation(&pod.ObjectMeta, app.AnnotationEnded, value)
	if err := r.Patch(ctx, pod, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("note the end of %s: %w", pod.Name, err)
	}
	return nil
}
