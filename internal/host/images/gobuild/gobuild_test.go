package gobuild

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompilerFlags_AreThoseOfTheWorkflows(t *testing.T) {
	workflow, err := os.ReadFile("../../../../.github/workflows/ci.yml")
	require.NoError(t, err)
	require.Contains(t, string(workflow), "'-gcflags=all="+CompilerFlags()+"'")
}
