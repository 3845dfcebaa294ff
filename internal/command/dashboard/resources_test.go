package dashboard

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/usage"
)

func TestTraffic(t *testing.T) {
	start := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	measured := func(second int, received, sent int64) []usage.Node {
		network := usage.Network{Time: start.Add(time.Duration(second) * time.Second), Received: received, Sent: sent}
		return []usage.Node{{Pods: []usage.Pod{{Namespace: "shop", Name: "backend", Network: network}}}}
	}
	first := Resources{Nodes: measured(0, 1000, 500)}
	require.Empty(t, traffic(Resources{}, first.Nodes, "shop"))
	second := Resources{Nodes: measured(10, 3000, 500), Traffic: traffic(first, measured(10, 3000, 500), "shop")}
	require.Equal(t, map[string]Traffic{"backend": {200, 0}}, second.Traffic)
	require.Equal(t, second.Traffic, traffic(second, second.Nodes, "shop"), "the kubelet has not measured again")
	require.Empty(t, traffic(second, measured(20, 10, 10), "shop"), "the pod is new")
	require.Empty(t, traffic(first, measured(10, 3000, 500), "other"))
}

func TestResources_OfTheCluster(t *testing.T) {
	resources := get[Resources](openPage(t), "/api/resources")
	require.Len(t, resources.Nodes, 1)
	require.Len(t, resources.Nodes[0].Pods, 14)
	require.Equal(t, int64(8000), resources.Nodes[0].CPU.Limit)
}
