package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/health"
)

func TestTroublesOf_NamesTheMemberOrElseTheComponent(t *testing.T) {
	components := []health.Component{
		{Name: "etcd", Health: v1alpha1.Healthy},
		{Name: "postgres", Health: v1alpha1.Degraded, Members: []health.Member{
			{Name: "patroni-1", Health: v1alpha1.Healthy},
			{Name: "patroni-3", Health: v1alpha1.Unhealthy, Message: "PostgreSQL is not running: start failed"},
		}},
		{Name: "redis", Health: v1alpha1.Unhealthy, Summary: "no master"},
		{Name: "app", Health: v1alpha1.Unhealthy},
	}
	require.Equal(t, []string{"patroni-3 (PostgreSQL is not running: start failed)", "redis (no master)"},
		troublesOf(components, func(component string) bool { return component != "app" }))
	require.Empty(t, troublesOf(components, func(component string) bool { return component == "etcd" }))
}
