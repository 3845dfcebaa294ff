package patroni

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDisconnected(t *testing.T) {
	long, short := 2*cutOffAfter, cutOffAfter/2
	facts := Facts{Members: []MemberFacts{
		{Name: "patroni-1", Role: "primary", State: "running", Standbys: []Standby{{Name: "patroni-2"}}},
		{Name: "patroni-2", Role: "replica", State: "running", LagSeconds: &long},
		{Name: "patroni-3", Role: "replica", State: "running", LagSeconds: &long},
		{Name: "patroni-4", Role: "replica", State: "running", LagSeconds: &short},
		{Name: "patroni-5", Role: "replica", State: "creating replica", LagSeconds: &long},
	}}
	list := Disconnected(facts)
	require.Len(t, list, 1)
	require.Equal(t, "patroni-3", list[0].Name)
	facts.Members[0].State = "stopped"
	require.Empty(t, Disconnected(facts), "there is no leader to copy")
}
