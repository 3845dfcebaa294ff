package project

import (
	"os"
	"path/filepath"
	"strings"
)

// Relative returns a path relative to the working folder if it is below it.
func Relative(path string) string {
	folder, err := os.Getwd()
	if err != nil {
		return path
	}
	short, err := filepath.Rel(folder, path)
	if err != nil || strings.HasPrefix(short, "..") {
		return path
	}
	return short
}
