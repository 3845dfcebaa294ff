package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/slice"
)

func read(t *testing.T, file string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, file))
	require.NoError(t, err)
	return string(content)
}

func TestTargets_BelongToASlice(t *testing.T) {
	ledger, err := slice.Read()
	require.NoError(t, err)
	covered := []string{"test-slice", "test-all", "test-unit"} // they have no tests of their own
	if assert.Contains(t, read(t, "test/e2e/security_test.go"), `mustMake(t, "test-security")`) {
		covered = append(covered, "test-security")
	}
	for _, row := range ledger {
		covered = append(covered, row.Target)
	}
	slices.Sort(covered)
	var targets []string
	for _, match := range regexp.MustCompile(`(?m)^(test[\w-]*):`).FindAllStringSubmatch(read(t, "Makefile"), -1) {
		targets = append(targets, match[1])
	}
	require.ElementsMatch(t, slices.Compact(covered), targets)
}
