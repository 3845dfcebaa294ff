package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestArchitecture_NamesExistingFiles(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(root, "docs/architecture.md"))
	require.NoError(t, err)
	for _, match := range regexp.MustCompile("`((?:internal|cmd|images|test)/[^`]+)`").FindAllSubmatch(text, -1) {
		found, err := filepath.Glob(filepath.Join(root, string(match[1])))
		require.NoError(t, err)
		assert.NotEmpty(t, found, "%s", match[1])
	}
}
