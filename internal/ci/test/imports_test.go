package test

import (
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// This folder can be taken out of the project as it is, together with a few small packages, which use
// no others.
func TestImports_AllowTakingTheFolderOut(t *testing.T) {
	taken := []string{
		"internal/confined", "internal/git", "internal/local/engine", "internal/page", "internal/problem",
		"internal/yamltree",
	}
	require.Equal(t, taken, imports(t, "internal/ci", true))
	for _, folder := range taken {
		require.Subset(t, taken, imports(t, folder, false), folder)
	}
}

// imports returns the packages of the project outside of the folder that its files import.
func imports(t *testing.T, folder string, tests bool) []string {
	t.Helper()
	const project = "github.com/paws360/pawskind/"
	found := map[string]bool{}
	err := filepath.WalkDir(filepath.Join("../../..", folder), func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || !tests && strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, one := range file.Imports {
			path, own := strings.CutPrefix(strings.Trim(one.Path.Value, `"`), project)
			if own && path != folder && !strings.HasPrefix(path, folder+"/") {
				found[path] = true
			}
		}
		return nil
	})
	require.NoError(t, err)
	return slices.Sorted(maps.Keys(found))
}
