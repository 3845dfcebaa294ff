package kube

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/pki"
)

// RenewCertificates asks the operator to renew the named certificates.
func (c *Client) RenewCertificates(ctx context.Context, env *v1alpha1.PawsEnvironment, names []string) error {
	// The annotation has whole seconds and covers certificates that were issued before that time.
	issuedBefore := time.Now().Truncate(time.Second).Add(time.Second)
	asked := pki.RequestRenewal(env.Annotations[v1alpha1.AnnotationRenew], names, issuedBefore)
	patch, err := json.Marshal(
		map[string]any{"metadata": map[string]any{"annotations": map[string]string{v1alpha1.AnnotationRenew: asked}}},
	)
	if err != nil {
		return fmt.Errorf("request certificates: %w", err)
	}
	return c.PatchEnvironment(ctx, env.Namespace, env.Name, string(patch))
}
