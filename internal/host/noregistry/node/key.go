package node

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"sigs.k8s.io/kind/pkg/apis/config/defaults"
)

// recipe lists the files that determine the node image, besides the sources of its programs.
var recipe = []string{
	recipeFolder + "base", recipeFolder + "manifests", recipeFolder + "tools.sh",
	recipeFolder + "build.go", recipeFolder + "system.go", recipeFolder + "versions.go",
	"internal/host/images/bake/archive.go", "internal/host/images/bake/layer.go", "internal/host/images/bake/bake.go",
	"internal/host/images/bake/bake.sh",
}

// baseRecipe and basePrograms determine the base image, which changes less often.
var (
	baseRecipe   = []string{recipeFolder + "base"}
	basePrograms = []string{"containerd", "containerd-shim-runc-v2"}
)

// recipeKey returns a hash of the given files and programs. If programs is nil, it includes all
// programs.
func recipeKey(root string, recipe, programs []string) (string, error) {
	sum := sha256.New()
	// kind's module contains files of the image, and its version determines the default image.
	fmt.Fprintln(sum, runtime.GOARCH, defaults.Image)
	for _, s := range sources {
		if programs != nil && !slices.Contains(programs, s.program) {
			continue
		}
		key, err := s.key(root)
		if err != nil {
			return "", err
		}
		fmt.Fprintln(sum, s.program, key)
	}
	for _, path := range recipe {
		err := filepath.WalkDir(filepath.Join(root, path), func(file string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || strings.HasSuffix(file, "_test.go") {
				return err
			}
			content, err := os.ReadFile(file)
			fmt.Fprintf(sum, "%s %d\n%s", entry.Name(), len(content), content)
			return err
		})
		if err != nil {
			return "", fmt.Errorf("read the node image's sources: %w", err)
		}
	}
	return hex.EncodeToString(sum.Sum(nil))[:12], nil
}
