package remove

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOwnClusters_LeavesOthersAlone(t *testing.T) {
	table := "pawskind pawskind.invalid/node-with-images:1\npawskind pawskind.invalid/node-with-images:1\n" +
		"theirs kindest/node:v1.35.0\nshop pawskind.invalid/node-with-images:2\n"
	require.Equal(t, []string{"pawskind", "shop"}, ownClusters(table))
}
