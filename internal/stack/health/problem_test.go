package health

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/problem"
)

func TestProblem_NamesTheWorstComponent(t *testing.T) {
	report := &Report{Overall: v1alpha1.Unhealthy, Components: []Component{
		{
			Name: "redis", Title: "Redis Cluster", Health: v1alpha1.Degraded, Reason: v1alpha1.ReasonQuorumLost,
			Summary: "quorum: 1/3", Members: []Member{{Name: "redis-1", Health: v1alpha1.Healthy}},
		},
		{
			Name: "etcd", Title: "etcd Cluster", Health: v1alpha1.Unhealthy, Reason: v1alpha1.ReasonQuorumLost,
			Summary: "1/3 healthy, no quorum", Members: []Member{
				{Name: "etcd-1", Health: v1alpha1.Healthy},
				{Name: "etcd-3", Health: v1alpha1.Unhealthy, Message: "container not running"},
			},
		},
	}}
	err := report.Problem()
	require.ErrorContains(t, err, "[ETCD] ERR_ETCD_001: etcd Cluster is unhealthy: 1/3 healthy, no quorum; "+
		"etcd-3 is unhealthy (container not running)")
	require.Equal(t, problem.ExitHealth, problem.Exit(err))

	report.Components[1].Health, report.Overall = v1alpha1.Healthy, v1alpha1.Degraded
	require.Equal(t, problem.RedisQuorum, problem.Of(report.Problem())[0].Code)

	report.Components[0].Health, report.Synchronous.Message = v1alpha1.Healthy, "writes wait"
	require.ErrorContains(t, report.Problem(), "ERR_ENV_004: writes wait")
	report.Overall = v1alpha1.Healthy
	require.NoError(t, report.Problem())
}
