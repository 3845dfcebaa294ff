package java

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
)

// filtered matches texts that Maven replaces in the resources of Spring Boot projects, such as @project.version@.
var filtered = regexp.MustCompile(`@[A-Za-z][\w.-]*@`)

// copyResources brings changed resources into the folder of the classes, and removes deleted ones. known are the
// resources of the last call; it returns those of this one.
func (m Module) copyResources(ctx context.Context, known []string) ([]string, error) {
	var names []string
	needsMaven := false
	err := filepath.WalkDir(m.Resources(), func(path string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		if err != nil || entry.IsDir() {
			return err
		}
		name := strings.TrimPrefix(path, m.Resources())
		names = append(names, name)
		content, err := confined.ReadData(path)
		if err != nil {
			return err
		}
		target := filepath.Join(m.Classes(), name)
		if filtered.Match(content) {
			needsMaven = needsMaven || newer(path, target)
			return nil
		}
		return writeChanged(target, content)
	})
	if err != nil {
		return known, fmt.Errorf("copy the resources: %w", err)
	}
	for _, name := range known {
		if !confined.Exists(filepath.Join(m.Resources(), name)) {
			if err := confined.Remove(filepath.Join(m.Classes(), name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return names, fmt.Errorf("remove a deleted resource: %w", err)
			}
		}
	}
	if needsMaven {
		return names, m.maven(ctx, "resources:resources")
	}
	return names, nil
}

// isStatic reports whether Spring Boot reads a file for each request.
func (m Module) isStatic(file string) bool {
	for _, folder := range []string{"static", "public"} {
		if strings.HasPrefix(file, filepath.Join(m.Resources(), folder)+string(filepath.Separator)) {
			return true
		}
	}
	return false
}

// newer reports whether a file was saved after another one, or the other one is missing.
func newer(path, than string) bool {
	a, err := os.Stat(path)
	if err != nil {
		return false
	}
	b, err := os.Stat(than)
	return err != nil || a.ModTime().After(b.ModTime())
}

func writeChanged(path string, content []byte) error {
	if old, err := confined.ReadData(path); err == nil && string(old) == string(content) {
		return nil
	}
	if err := confined.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return confined.WriteFile(path, content, 0o644)
}
