package confined

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// Limits of a file that is read into memory.
const (
	// MaxFile is more than any setting, manifest or lock file has.
	MaxFile = 64 << 20
	// MaxData is for programs, and for SQL that fills a database.
	MaxData = 2 << 30
)

// Open is os.Open. In a project, it does not wait for the writer of a pipe.
func Open(path string) (*os.File, error) {
	const flags = os.O_RDONLY | syscall.O_NONBLOCK
	file, err := in(path, func(root *os.Root, inner string) (*os.File, error) { return root.OpenFile(inner, flags, 0) },
		func() (*os.File, error) { return os.Open(path) })
	if p, _ := locate(path); errors.Is(err, errLink) && !p.local {
		if path, err = p.follow(); err == nil {
			return os.OpenFile(path, flags, 0)
		}
	}
	return file, err
}

// follow returns the file that a link leads to, and notes it if it is outside of the project.
func (p place) follow() (string, error) {
	target, err := filepath.EvalSymlinks(filepath.Join(p.project, p.inner))
	project, _ := filepath.EvalSymlinks(p.project) // it was opened
	known.Lock()
	defer known.Unlock()
	if err == nil && !strings.HasPrefix(target, project+"/") && !slices.Contains(known.followed[project], target) {
		if known.followed == nil {
			known.followed = map[string][]string{}
		}
		known.followed[project] = append(known.followed[project], target)
	}
	return target, err
}

// ReadFile is os.ReadFile for up to MaxFile bytes.
func ReadFile(path string) ([]byte, error) { return read(path, MaxFile) }

// ReadData is os.ReadFile for up to MaxData bytes.
func ReadData(path string) ([]byte, error) { return read(path, MaxData) }

func read(path string, limit int64) ([]byte, error) {
	file, err := Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	tooLarge := fmt.Errorf("%s has more than %d MiB", path, limit>>20)
	if info.Size() > limit {
		return nil, tooLarge
	}
	if !info.Mode().IsRegular() { // such as /dev/zero
		limit = min(limit, MaxFile)
	}
	content := bytes.NewBuffer(make([]byte, 0, info.Size()+bytes.MinRead))
	if _, err := content.ReadFrom(io.LimitReader(file, limit+1)); err != nil {
		return nil, err
	}
	if int64(content.Len()) > limit {
		return nil, tooLarge
	}
	return content.Bytes(), nil
}

// Glob returns the paths below a folder that match a pattern. The folder's own name is no pattern.
func Glob(folder string, pattern ...string) ([]string, error) {
	literal := strings.NewReplacer(`\`, `\\`, "[", `\[`, "*", `\*`, "?", `\?`).Replace(folder)
	return filepath.Glob(filepath.Join(append([]string{literal}, pattern...)...))
}
