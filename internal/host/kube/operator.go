package kube

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
)

// ApplyOperator applies the operator's manifests. It replaces a Deployment of an older version that
// cannot be updated.
func (c *Client) ApplyOperator(ctx context.Context, objects []*unstructured.Unstructured) error {
	for _, object := range objects {
		err := c.Apply(ctx, object)
		var refusal *problem.Problem
		if errors.As(err, &refusal) && object.GetKind() == "Deployment" {
			background := metav1.DeletePropagationBackground
			err = c.Kube.AppsV1().
				Deployments(object.GetNamespace()).
				Delete(ctx, object.GetName(), metav1.DeleteOptions{PropagationPolicy: &background})
			if err == nil {
				err = c.Apply(ctx, object)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// OperatorStatus is the state of the operator's Deployment.
type OperatorStatus struct {
	Installed bool   `json:"installed"`
	Image     string `json:"image,omitempty"`
	Ready     bool   `json:"ready"`
	// digest is the value of status.operator in environments that this operator has reconciled. It is
	// empty if pawskind up did not install the operator.
	digest string
}

// OperatorStatus reads the state of the operator's Deployment.
func (c *Client) OperatorStatus(ctx context.Context) (OperatorStatus, error) {
	d, err := c.Kube.AppsV1().Deployments(render.OperatorNamespace).Get(ctx, render.OperatorName, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return OperatorStatus{}, nil
	}
	if err != nil {
		return OperatorStatus{}, fmt.Errorf("inspect the operator: %w", err)
	}
	status := OperatorStatus{Installed: true, Ready: d.Status.ReadyReplicas > 0}
	for _, c := range d.Spec.Template.Spec.Containers {
		if c.Name != "manager" {
			continue
		}
		status.Image = c.Image
		for _, v := range c.Env {
			if v.Name == naming.OperatorDigest {
				status.digest = v.Value
			}
		}
	}
	return status, nil
}
