package confined

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Limits of a file that is read into memory.
const (
	// MaxFile is more than any setting, manifest or lock file has.
	MaxFile = 64 << 20
	// MaxData is for programs, and for SQL that fills a database.
	MaxData = 2 << 30
)

// Open is os.Open for a file that the Gate allows. In a project, it does not wait for the writer of a pipe.
func Open(path string) (*os.File, error) {
	path = filepath.Clean(path) // as it is opened
	switch err := Check(path); {
	case errors.Is(err, ErrSkipped):
		return os.Open(os.DevNull)
	case err != nil:
		return nil, err
	}
	return OpenOwn(path)
}

// OpenOwn is Open for a file of pawskind or of this machine, whose path no file of a project chooses.
func OpenOwn(path string) (*os.File, error) {
	const flags = os.O_RDONLY | syscall.O_NONBLOCK
	file, err := in(path, func(root *os.Root, inner string) (*os.File, error) { return root.OpenFile(inner, flags, 0) },
		func() (*os.File, error) { return os.Open(path) })
	if p, _ := locate(path); errors.Is(err, errLink) && !p.local {
		return os.OpenFile(path, flags, 0)
	}
	return file, err
}

// ReadFile is os.ReadFile for up to MaxFile bytes.
func ReadFile(path string) ([]byte, error) { return read(Open, path, MaxFile) }

// ReadText is ReadFile for a text, which it returns in UTF-8 without a byte-order mark. PowerShell writes UTF-16, as in
// pip freeze > requirements.txt.
func ReadText(path string) ([]byte, error) {
	content, err := ReadFile(path)
	if err != nil {
		return nil, err
	}
	content, _, err = transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	return content, err
}

// ReadData is os.ReadFile for up to MaxData bytes.
func ReadData(path string) ([]byte, error) { return read(Open, path, MaxData) }

// ReadOwn is ReadFile with OpenOwn.
func ReadOwn(path string) ([]byte, error) { return read(OpenOwn, path, MaxFile) }

func read(open func(string) (*os.File, error), path string, limit int64) ([]byte, error) {
	file, err := open(path)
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

// OpenRoot is os.OpenRoot. No link leads it out of a project.
func OpenRoot(folder string) (*os.Root, error) {
	return in(folder, (*os.Root).OpenRoot, func() (*os.Root, error) { return os.OpenRoot(folder) })
}
