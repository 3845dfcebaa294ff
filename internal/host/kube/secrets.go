package kube

import (
	"context"
	"encoding/json"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/problem"
)

// ApplySecrets writes the environment's Secret with the new secrets and the previous ones. It
// returns the resource version that the operator will report in the status.
func (c *Client) ApplySecrets(
	ctx context.Context,
	env *v1alpha1.PawsEnvironment,
	secrets, previous map[string]string,
) (string, error) {
	object := render.Secret(env, secrets, previous)
	resource, err := c.resource(object)
	if err != nil {
		return "", problem.New(problem.APIUnreachable, "the secrets cannot be written").Because(err)
	}
	written, err := resource.Apply(
		ctx,
		object.GetName(),
		object,
		metav1.ApplyOptions{FieldManager: FieldOwner, Force: true},
	)
	switch {
	case apierrors.IsInvalid(err), apierrors.IsForbidden(err):
		return "", refusedProblem(object, err)
	case err != nil:
		return "", problem.New(problem.APIUnreachable, "the secrets cannot be written").Because(err)
	}
	// The operator does not watch Secrets. The annotation triggers a reconciliation.
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]string{
		v1alpha1.AnnotationSecrets: written.GetResourceVersion(),
	}}})
	if err != nil {
		return "", err
	}
	return written.GetResourceVersion(), c.PatchEnvironment(ctx, env.Namespace, env.Name, string(patch))
}

// RefreshSecrets makes kubelet update the secrets in a pod now, instead of within a minute or two.
func (c *Client) RefreshSecrets(ctx context.Context, namespace, pod, phase string) error {
	patch, err := json.Marshal(
		map[string]any{"metadata": map[string]any{"annotations": map[string]string{v1alpha1.AnnotationSecrets: phase}}},
	)
	if err != nil {
		return err
	}
	_, err = c.Kube.CoreV1().Pods(namespace).Patch(ctx, pod, types.MergePatchType, patch, metav1.PatchOptions{})
	return err
}
