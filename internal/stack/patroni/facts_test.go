package patroni

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParse_SeparatesLoweredLimits(t *testing.T) {
	m, err := parse("patroni-1", []byte(`{"state": "running", "role": "replica", "pending_restart": true,
		"pending_restart_reason": {
			"max_connections": {"old_value": "100", "new_value": "50"},
			"max_wal_senders": {"old_value": "10", "new_value": "20"}}}`))
	require.NoError(t, err)
	require.Equal(t, []string{"max_connections"}, m.LoweredLimits)
	require.True(t, m.OtherChanges)

	m, err = parse("patroni-1", []byte(`{"pending_restart": true,
		"pending_restart_reason": {"shared_buffers": {"old_value": "256MB", "new_value": "128MB"}}}`))
	require.NoError(t, err)
	require.Empty(t, m.LoweredLimits, "a standby can have any value of it")
	require.True(t, m.OtherChanges)
}

func TestNobodyBootstraps(t *testing.T) {
	waiting := MemberFacts{Role: "uninitialized", State: "stopped"}
	require.True(t, NobodyBootstraps(Facts{Members: []MemberFacts{waiting, waiting}}))
	for _, other := range []MemberFacts{
		{Err: "does not answer"},
		{Role: "uninitialized", State: "initializing new cluster"},
		{Role: "replica", State: "stopped"},
	} {
		require.False(t, NobodyBootstraps(Facts{Members: []MemberFacts{waiting, other}}))
	}
}
