package project

import (
	"os"
	"path/filepath"
)

// checkoutFiles are build inputs that exist in every checkout of pawskind.
var checkoutFiles = []string{"go.mod", "images", "hack", "internal/host/noregistry/bases"}

// isCheckout reports whether a folder is a checkout of pawskind.
func isCheckout(folder string) bool {
	for _, name := range checkoutFiles {
		if _, err := os.Stat(filepath.Join(folder, name)); err != nil {
			return false
		}
	}
	return true
}
