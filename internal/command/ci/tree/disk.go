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
)

// Disk accesses files by their absolute paths. The zero Disk can use every path of this machine.
//
// A job in a container shares its folder with that container, which could create links to files of the host. With a
// Root, Disk therefore reads and writes nothing outside of that folder.
type Disk struct {
	Root *os.Root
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

// host has the same methods for all files of this machine.
type host struct{}

func (host) OpenFile(name string, flag int, mode fs.FileMode) (*os.File, error) {
	return os.OpenFile(name, flag, mode)
}
func (host) MkdirAll(name string, mode fs.FileMode) error { return os.MkdirAll(name, mode) }
func (host) Stat(name string) (fs.FileInfo, error)        { return os.Stat(name) }
func (host) Readlink(name string) (string, error)         { return os.Readlink(name) }
func (host) Symlink(target, name string) error            { return os.Symlink(target, name) }
func (host) Remove(name string) error                     { return os.Remove(name) }
func (host) RemoveAll(name string) error                  { return os.RemoveAll(name) }

func (d Disk) files() files {
	if d.Root == nil {
		return host{}
	}
	return d.Root
}

// name returns the name of a path in d.files. os.Root refuses the names of paths outside of its folder.
func (d Disk) name(path string) string {
	if d.Root == nil {
		return path
	}
	name, _ := filepath.Rel(d.Root.Name(), path) // "" after an error, which names no file
	return name
}

// check returns an error that explains why a path from a workflow cannot be used, or nil.
func (d Disk) check(path string) error {
	if d.Root == nil || filepath.IsLocal(d.name(path)) {
		return nil
	}
	const message = "%s is outside of the job's folder: a job in a container shares no other files with this machine"
	return fmt.Errorf(message, path)
}

// Stat works like os.Stat.
func (d Disk) Stat(path string) (fs.FileInfo, error) { return d.files().Stat(d.name(path)) }

// RemoveAll works like os.RemoveAll.
func (d Disk) RemoveAll(path string) error { return d.files().RemoveAll(d.name(path)) }

// IsFolder reports whether the path is a folder or a link to one.
func (d Disk) IsFolder(path string) bool {
	info, err := d.Stat(path)
	return err == nil && info.IsDir()
}

// Open opens a regular file. Others, such as pipes, could block forever.
func (d Disk) Open(path string) (*os.File, error) {
	file, err := d.files().OpenFile(d.name(path), os.O_RDONLY|syscall.O_NONBLOCK, 0)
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
	file, err := d.files().OpenFile(d.name(path), os.O_CREATE|os.O_TRUNC|os.O_WRONLY|syscall.O_NONBLOCK, mode)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content) // on Linux, a copy shares the blocks if the file system supports that
	return errors.Join(err, file.Close())
}

func (d Disk) mkdirAll(path string) error { return d.files().MkdirAll(d.name(path), 0o755) }

// Walk works like filepath.WalkDir.
func (d Disk) Walk(folder string, visit fs.WalkDirFunc) error {
	if d.Root == nil {
		return filepath.WalkDir(folder, visit)
	}
	if err := d.check(folder); err != nil {
		return err
	}
	return fs.WalkDir(d.Root.FS(), d.name(folder), func(name string, entry fs.DirEntry, err error) error {
		return visit(filepath.Join(d.Root.Name(), name), entry, err)
	})
}
