package patroni_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

func TestVerdict_IsNotHealthyIfTheLeaderRefusesApps(t *testing.T) {
	for want, capacity := range map[string]patroni.Capacity{
		"":                           {Connections: 96, MaxConnections: 97, ReadOnly: []string{"archive"}},
		"disk is full":               {DiskFull: true},
		"Read-only file system":      {DiskError: "Read-only file system"},
		"90 of the user shop":        {Connections: 97, MaxConnections: 97, Busiest: "90 of the user shop"},
		"ALTER DATABASE paws360":     {ReadOnly: []string{"archive", "paws360"}},
		"CONNECTION LIMIT":           {FullRole: "shop"},
		"slot cdc holds 2048 MiB of": {Slot: "cdc", SlotBytes: 2 << 30},
	} {
		facts := healthy()
		facts.Members[0].Capacity = capacity
		c, _, _ := patroni.Verdict(v1alpha1.PostgresSpec{Replicas: 3, Patroni: v1alpha1.PatroniSpec{LoopWait: 10}}, facts)
		require.Contains(t, c.Summary, want)
		require.Equal(t, want == "", c.Health == v1alpha1.Healthy, want)
	}
}
