package etcd

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGroupByPrefix(t *testing.T) {
	require.Equal(t, []Prefix{{"/service/paws360/", 3}, {"/app/flags", 1}, {"lock", 1}}, groupByPrefix([]string{
		"/app/flags", "/service/paws360/config", "/service/paws360/members/patroni-1", "/service/paws360/leader", "lock",
	}))
}
