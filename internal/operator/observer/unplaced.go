package observer

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// explainUnplaced names the reason for members whose pods have no node. A probe only finds that they have no address.
func (o *Observer) explainUnplaced(ctx context.Context, namespace string, report *health.Report) error {
	if healthy, all := report.Healthy(); healthy == all {
		return nil
	}
	list := &corev1.PodList{}
	// The list is only read.
	if err := o.Reader.List(ctx, list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("list the pods of namespace %s: %w", namespace, err)
	}
	reasons := map[string]string{}
	for i := range list.Items {
		reasons[list.Items[i].Name] = pods.Unschedulable(&list.Items[i])
	}
	for _, c := range report.Components {
		for i := range c.Members {
			if m := &c.Members[i]; m.Health == v1alpha1.Unhealthy && reasons[m.Name] != "" {
				m.Message = health.Excerpt(reasons[m.Name], health.MaxForeign)
			}
		}
	}
	return nil
}
