package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A function of another package formats the text.
func TestRun_FindsAMistake(t *testing.T) {
	found, err := run([]string{"./testdata/wrapper"})
	require.NoError(t, err)
	require.False(t, found)
	found, err = run([]string{"./testdata/wrapper", "./testdata/bad"})
	require.NoError(t, err)
	require.True(t, found)
}

func TestRun_FindsUnconfinedAccess(t *testing.T) {
	for _, name := range []string{"unconfined/files", "unconfined/git", "unproven/mount", "unproven/read"} {
		found, err := run([]string{"./testdata/" + name})
		require.NoError(t, err)
		require.True(t, found, name)
	}
}
