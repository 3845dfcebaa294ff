package kube

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/problem"
)

// blockedProblem returns a problem if the network blocks what the policies allow. A live probe must confirm the
// condition, which can be older than the cluster's restart.
func (c *Client) blockedProblem(ctx context.Context, env *v1alpha1.PawsEnvironment) *problem.Problem {
	condition := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionNetworkIsolated)
	if c.WithoutPolicies || condition == nil || condition.Reason != v1alpha1.ReasonAllowedTrafficBlocked {
		return nil
	}
	report, err := c.Report(ctx, env.Namespace, env.Name)
	if err != nil {
		return nil
	}
	return report.Isolation.Blocked()
}
