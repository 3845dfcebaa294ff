package tree

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Disk accesses files by their absolute paths. It comes from Open or Host; the zero value cannot be used.
//
// A repository, an action or a job in a container can have links to other files of the user. The Disk of a folder reads
// and writes nothing outside of it.
type Disk struct {
	files files
	// root is nil for Host.
	root *os.Root
}

// Open returns the Disk of a folder. The caller closes it.
func Open(folder string) (Disk, error) {
	if !confined.IsOwn(folder) {
		return Disk{}, fmt.Errorf("open %s: a link leads out of the project", folder)
	}
	root, err := os.OpenRoot(folder)
	if err != nil {
		return Disk{}, err
	}
	return Disk{root, root}, nil
}

// In calls use with the Disk of a folder.
func In(folder string, use func(Disk) error) error {
	d, err := Open(folder)
	if err != nil {
		return err
	}
	defer d.Close()
	return use(d)
}

// Close releases the folder.
func (d Disk) Close() {
	if d.root != nil {
		_ = d.root.Close() // it has no buffered data
	}
}

// files are the methods of os.Root that Disk uses.
type files interface {
	OpenFile(name string, flag int, mode fs.FileMode) (*os.File, error)
	MkdirAll(name string, mode fs.FileMode) error
	Stat(name string) (fs.FileInfo, error)
	Readlink(name string) (string, error)
	Symlink(target, name string) error
	Remove(name string) error
	RemoveAll(name string) error
}

// name returns the name of a path in d.files. os.Root refuses the names of paths outside of its folder.
func (d Disk) name(path string) string {
	if d.root == nil {
		return path
	}
	name, _ := filepath.Rel(d.root.Name(), path) // "" after an error, which names no file
	return name
}

// check returns an error that explains why a path from a workflow cannot be used, or nil.
func (d Disk) check(path string) error {
	if d.root == nil || filepath.IsLocal(d.name(path)) {
		return nil
	}
	const message = "%s is outside of the job's folder: a job in a container shares no other files with this machine"
	return fmt.Errorf(message, path)
}

// Stat works like os.Stat.
func (d Disk) Stat(path string) (fs.FileInfo, error) { return d.files.Stat(d.name(path)) }

// Resolve returns an existing path without its links.
func (d Disk) Resolve(path string) (string, error) {
	path = filepath.Clean(path)
	if _, err := d.Stat(path); err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(path)
}

// RemoveAll works like os.RemoveAll.
func (d Disk) RemoveAll(path string) error { return d.files.RemoveAll(d.name(path)) }

// IsFolder reports whether the path is a folder or a link to one.
func (d Disk) IsFolder(path string) bool {
	info, err := d.Stat(path)
	return err == nil && info.IsDir()
}

// Open opens a regular file. Others, such as pipes, could block forever.
func (d Disk) Open(path string) (*os.File, error) {
	file, err := d.files.OpenFile(d.name(path), os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil, cmp.Or(d.check(path), err)
	}
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		return nil, errors.Join(fmt.Errorf("%s is not a regular file", path), err, file.Close())
	}
	return file, nil
}

// Read returns the content of a file. It fails if the file is larger than limit bytes.
func (d Disk) Read(path string, limit int64) ([]byte, error) {
	file, err := d.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	content, err := io.ReadAll(io.LimitReader(file, limit+1))
	if err == nil && int64(len(content)) > limit {
		err = fmt.Errorf("%s has more than %d MiB", filepath.Base(path), limit>>20)
	}
	return content, err
}

// Write creates or overwrites a file, and creates its folder. Only a new file gets the mode.
func (d Disk) Write(path string, content io.Reader, mode fs.FileMode) error {
	if err := d.mkdirAll(filepath.Dir(path)); err != nil {
		return err
	}
	file, err := d.files.OpenFile(d.name(path), os.O_CREATE|os.O_TRUNC|os.O_WRONLY|syscall.O_NONBLOCK, mode)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content) // on Linux, a copy shares the blocks if the file system supports that
	return errors.Join(err, file.Close())
}

func (d Disk) mkdirAll(path string) error { return d.files.MkdirAll(d.name(path), 0o755) }

// Walk works like filepath.WalkDir.
func (d Disk) Walk(folder string, visit fs.WalkDirFunc) error {
	if d.root == nil {
		return filepath.WalkDir(folder, visit)
	}
	if err := d.check(folder); err != nil {
		return err
	}
	return fs.WalkDir(d.root.FS(), d.name(folder), func(name string, entry fs.DirEntry, err error) error {
		return visit(filepath.Join(d.root.Name(), name), entry, err)
	})
}
