package kube

import (
	"context"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/paws360/pawskind/internal/host/render"
)

// AdoptStorage makes StorageClass the only default class and restarts the provisioner when its
// configuration has changed. The pod template contains the configuration for that reason.
func (c *Client) AdoptStorage(ctx context.Context) error {
	const off = `{"metadata":{"annotations":{"storageclass.kubernetes.io/is-default-class":"false"}}}`
	_, err := c.Kube.StorageV1().
		StorageClasses().
		Patch(ctx, "standard", types.MergePatchType, []byte(off), metav1.PatchOptions{FieldManager: FieldOwner})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("unset kind's default storage class: %w", err)
	}
	restart, err := json.Marshal(
		map[string]any{"spec": map[string]any{"template": map[string]any{"metadata": map[string]any{
			"annotations": map[string]string{"paws360.io/config": render.ProvisionerConfig},
		}}}},
	)
	if err != nil {
		return err
	}
	_, err = c.Kube.AppsV1().
		Deployments("local-path-storage").
		Patch(ctx, "local-path-provisioner", types.MergePatchType, restart, metav1.PatchOptions{FieldManager: FieldOwner})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("set up the volume provisioner: %w", err)
	}
	return nil
}

// Provision creates the volumes of the claims in advance, which avoids the provisioner's helper pod
// for each member. It replaces a volume whose claim was deleted and keeps the data.
func (c *Client) Provision(ctx context.Context, claims []render.Claim) error {
	volumes := c.Kube.CoreV1().PersistentVolumes()
	existing, err := volumes.List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("list volumes: %w", err)
	}
	known := map[string]bool{}
	for _, v := range existing.Items {
		if ref := v.Spec.ClaimRef; ref != nil &&
			(v.Status.Phase == corev1.VolumeReleased || v.Status.Phase == corev1.VolumeFailed) &&
			v.Labels["app.kubernetes.io/part-of"] == "paws360" {
			if err := volumes.Delete(ctx, v.Name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
				return fmt.Errorf("remove the released volume %s: %w", v.Name, err)
			}
			continue
		}
		if ref := v.Spec.ClaimRef; ref != nil {
			known[ref.Namespace+"/"+ref.Name] = true
		}
	}
	for _, claim := range claims {
		if known[claim.Namespace+"/"+claim.Name] {
			continue
		}
		_, err := volumes.Create(ctx, claim.Volume(), metav1.CreateOptions{FieldManager: FieldOwner})
		if err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("create the volume of %s: %w", claim.Name, err)
		}
	}
	return nil
}
