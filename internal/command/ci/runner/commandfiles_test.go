package runner

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAssignments(t *testing.T) {
	all, err := assignments("A=1<<2\n\nB<<E=ND\nx=y\n\nE=ND\nC<<E\nE\nD=")
	require.NoError(t, err)
	require.Equal(t, map[string]string{"A": "1<<2", "B": "x=y\n", "C": "", "D": ""}, all)
	for text, want := range map[string]string{"A": "neither", "<<E\nE": "neither", "A<<E\nx\n": "has no end"} {
		_, err := assignments(text)
		require.ErrorContains(t, err, want, text)
	}
}
