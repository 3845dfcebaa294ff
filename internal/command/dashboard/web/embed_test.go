package web

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The built files are in the repository, so that "go install" has them. After a change of src: npm run build
func TestBuilt_FromTheseSources(t *testing.T) {
	names := []string{"build.mjs", "package-lock.json"}
	require.NoError(t, filepath.WalkDir("src", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			names = append(names, filepath.ToSlash(path))
		}
		return err
	}))
	slices.Sort(names)
	var want strings.Builder
	for _, name := range names {
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		_, _ = fmt.Fprintf(&want, "%x  %s\n", sha256.Sum256(content), name)
	}
	built, err := fs.ReadFile(Files(), "SHA256SUMS")
	require.NoError(t, err)
	require.Equal(t, want.String(), string(built), "run: npm --prefix internal/command/dashboard/web run build")
}

// maxScript is how many bytes of script the page may load.
const maxScript = 150_000

func TestBuilt_ScriptIsSmall(t *testing.T) {
	scripts, err := fs.Glob(Files(), "*.js")
	require.NoError(t, err)
	require.NotEmpty(t, scripts)
	total := int64(0)
	for _, name := range scripts {
		info, err := fs.Stat(Files(), name)
		require.NoError(t, err)
		total += info.Size()
	}
	require.LessOrEqual(t, total, int64(maxScript))
}
