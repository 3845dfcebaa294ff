package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTargets_AreRunByAWorkflow(t *testing.T) {
	makefile, err := os.ReadFile(filepath.Join(root, "Makefile"))
	require.NoError(t, err)
	workflow, err := os.ReadFile(filepath.Join(root, ".github/workflows/cluster.yml"))
	require.NoError(t, err)
	targets := regexp.MustCompile(`(?m)^(test-[\w-]+):`).FindAllSubmatch(makefile, -1)
	require.NotEmpty(t, targets)
	for _, target := range targets {
		assert.Regexp(t, ` `+string(target[1])+`[,\n]`, string(workflow))
	}
}
