package redis

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/member/redispod/replication"
)

func TestKeyspaces(t *testing.T) {
	info := replication.ParseInfo("# Keyspace\r\ndb0:keys=3,expires=1,avg_ttl=0\r\n" +
		"db1:keys=7,expires=0\r\nconnected_clients:9\r\n")
	require.Equal(t, []Keyspace{{"db0", 3, 1}, {"db1", 7, 0}}, keyspaces(info))
}

func TestAddLags(t *testing.T) {
	servers := []InspectedServer{{Role: "replica", Offset: 90}, {Role: "master", Offset: 100}, {Error: "does not answer"}}
	addLags(servers)
	require.EqualValues(t, 10, *servers[0].LagBytes)
	require.Nil(t, servers[1].LagBytes)
	require.Nil(t, servers[2].LagBytes)
}
