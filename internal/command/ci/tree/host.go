package tree

import (
	"io/fs"
	"os"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Host returns the Disk of a job that runs on this machine with the user's rights. It reaches every path.
func Host() Disk { return Disk{files: host{}} }

// host has the methods of os.Root for all files of this machine.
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

// Link creates a hard link, unless a symbolic link leads one of the paths out of its project.
func Link(from, to string) error {
	if !confined.IsOwn(filepath.Dir(from)) || !confined.IsOwn(filepath.Dir(to)) {
		return fs.ErrPermission
	}
	return os.Link(from, to)
}
