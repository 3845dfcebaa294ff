package cluster

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
)

// bootstrapToken is the Secret of the token with which nodes join. kind gives all clusters the same, public token.
const bootstrapToken = "bootstrap-token-abcdef" //nolint:gosec // the name of a Secret

// DeleteBootstrapToken deletes kind's token, which would give any client the rights of a node for a day. Nodes that
// have joined use their own certificates.
func DeleteBootstrapToken(ctx context.Context, client kubernetes.Interface) error {
	err := client.CoreV1().Secrets(metav1.NamespaceSystem).Delete(ctx, bootstrapToken, metav1.DeleteOptions{})
	if err != nil && !apierrors.IsNotFound(err) {
		return fmt.Errorf("delete kind's bootstrap token: %w", err)
	}
	return nil
}
