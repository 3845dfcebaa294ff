package patroni

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestInspectMembers(t *testing.T) {
	lag := int64(100)
	require.Equal(t, []InspectedMember{
		{Name: "patroni-1", Role: "primary", State: "running"},
		{Name: "patroni-2", Role: "replica", State: "running", Replication: "quorum", LagBytes: &lag},
		{Name: "patroni-3", Error: "does not answer"},
	}, inspectMembers(Facts{Members: []MemberFacts{
		{
			Name: "patroni-1", Role: "primary", State: "running", Location: 1100,
			Standbys: []Standby{{Name: "patroni-2", SyncState: "quorum"}},
		},
		{Name: "patroni-2", Role: "replica", State: "running", Location: 1000},
		{Name: "patroni-3", Err: "does not answer"},
	}}))
}

// Patroni writes time and leader only since version 2.0.
func TestReadHistory(t *testing.T) {
	history, err := readHistory([]byte(`[[1, 83886768, "no recovery target specified"],
		[2, 97, "no recovery target specified", "2026-12-19T21:47:02.123456+00:00", "patroni-2"]]`))
	require.NoError(t, err)
	require.Equal(t, []Promotion{
		{Timeline: 2, Reason: "no recovery target specified"},
		{Timeline: 3, Reason: "no recovery target specified", Time: "2026-12-19T21:47:02Z", Leader: "patroni-2"},
	}, history)
}
