package docs

import (
	"bytes"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// tracked returns the files of the repository that match patterns of git.
func tracked(t *testing.T, patterns ...string) []string {
	t.Helper()
	out, err := exec.Command("git", append([]string{"-C", root, "ls-files", "--"}, patterns...)...).Output()
	require.NoError(t, err)
	require.NotEmpty(t, out)
	return strings.Fields(string(out))
}

// architecture returns a section of architecture.md.
func architecture(t *testing.T, title string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, "docs/architecture.md"))
	require.NoError(t, err)
	_, text, found := strings.Cut(string(content), "\n## "+title+"\n")
	require.True(t, found, title)
	text, _, _ = strings.Cut(text, "\n## ")
	return text
}

// The map goes two folders deep.
func TestArchitecture_MapsEveryPackage(t *testing.T) {
	words := regexp.MustCompile(`\w+`).FindAllString(architecture(t, "Map of the code"), -1)
	for _, file := range tracked(t, ":(glob)internal/*/*.go", ":(glob)internal/*/*/*.go") {
		if name := path.Base(path.Dir(file)); !strings.HasSuffix(name, "test") {
			require.Contains(t, words, name, "the map lacks %s", path.Dir(file))
		}
	}
}

func TestArchitecture_NamesExistingFiles(t *testing.T) {
	paths := regexp.MustCompile("`((?:internal|cmd|images|test)/[^`]+)`")
	for _, match := range paths.FindAllStringSubmatch(architecture(t, "Where to find"), -1) {
		found, err := filepath.Glob(filepath.Join(root, match[1]))
		require.NoError(t, err)
		assert.NotEmpty(t, found, match[1])
	}
}

func TestSources_HaveAtMost400Lines(t *testing.T) {
	for _, file := range tracked(t, "*.go", "*.ts", "*.tsx", "*.java", "*.sh") {
		content, err := os.ReadFile(filepath.Join(root, file))
		require.NoError(t, err)
		if !bytes.Contains(content, []byte("DO NOT EDIT.")) {
			assert.LessOrEqual(t, bytes.Count(content, []byte("\n")), 400, "split %s", file)
		}
	}
}
