package secrets

import (
	"errors"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

const previousHeader = `# Old secrets of an unfinished rotation. pawskind removes this file.
`

// previousFile returns the path of the old secrets, which the servers may still use during a
// rotation.
func previousFile(file string) string {
	return filepath.Join(filepath.Dir(file), "secrets.previous.env")
}

// Renew generates new values for the keys. It first saves the old values, which are kept until
// DeletePrevious. If Renew is interrupted, one of the two files contains the values that the
// servers use.
func Renew(file string, keys []string) error {
	content, err := read(file)
	if err != nil {
		return err
	}
	values, err := parse(content)
	if err != nil {
		return err
	}
	before, after := map[string]string{}, map[string]string{}
	for _, key := range keys {
		before[key], after[key] = values[key], generate()
	}
	if err := write(previousFile(file), replace([]byte(previousHeader), before)); err != nil {
		return err
	}
	return write(file, replace(content, after))
}

// Previous returns the old values of an unfinished rotation.
func Previous(file string) (map[string]string, error) {
	values, err := Read(file)
	if err != nil {
		return nil, err
	}
	before, err := Read(previousFile(file))
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(before, func(key, value string) bool { return lacking(value) || values[key] == value })
	return before, nil
}

// DeletePrevious deletes the old values after a rotation.
func DeletePrevious(file string) error {
	name := previousFile(file)
	if err := confined.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return problem.New(problem.FileFailed, "cannot remove %s", name).Because(err)
	}
	return nil
}

// Names returns the keys, sorted.
func Names(values map[string]string) []string { return slices.Sorted(maps.Keys(values)) }
