package patroni

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParseVoters(t *testing.T) {
	for value, want := range map[string]Voters{
		``: {},
		`{"leader":"a","quorum":0,"sync_standby":null}`:  {Leader: "a", Names: []string{}},
		`{"leader":"a","sync_standby":"b"}`:              {Leader: "a", Names: []string{"b"}},
		`{"leader":"a","quorum":1,"sync_standby":"b,c"}`: {Leader: "a", Names: []string{"b", "c"}, Quorum: 1},
	} {
		voters, err := ParseVoters([]byte(value))
		require.NoError(t, err)
		require.Equal(t, &want, voters)
	}
	_, err := ParseVoters([]byte("b,c"))
	require.ErrorContains(t, err, "decode /service/paws360/sync")
}
