package up

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// warnOfUse warns of resources that are used close to their limit: of nodes now, and of members if it has lasted.
func (s *Start) warnOfUse(ctx context.Context) error {
	var texts []string
	if nodes, err := s.client.Usage(ctx); err == nil {
		for _, n := range nodes {
			n.Pods = nil
			for _, w := range n.Warnings() {
				texts = append(texts, w.String())
			}
		}
	}
	env, err := s.client.Environment(ctx, s.env.Namespace, s.env.Name)
	if err == nil {
		pressure := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionResourcePressure)
		if pressure != nil && pressure.Status == metav1.ConditionTrue && len(texts) == 0 {
			texts = append(texts, pressure.Message)
		}
	}
	for _, text := range texts {
		s.Note("%s %s. See pawskind top", s.user.Symbol("⚠ WARNING:", "WARNING:"), text)
	}
	return nil
}
