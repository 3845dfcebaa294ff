package snapshotstore

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOfBranch_EachHasItsOwn(t *testing.T) {
	require.Equal(t, "branch.main", OfBranch("main"))
	seen := map[string]bool{}
	for _, branch := range []string{"feature/a", "feature-a", "Feature/a", "été", "-", "a/" + strings.Repeat("b", 200)} {
		name := OfBranch(branch)
		require.True(t, ValidName(name), name)
		require.False(t, seen[name], name)
		seen[name] = true
	}
}
