package tree

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"github.com/paws360/pawskind/internal/host/confined"
)

var errFolder = errors.New("it is a folder")

// copyFile copies a file or a symbolic link with its mode and time. It makes no hard links: a job
// would modify the original file.
func copyFile(from, to string) error {
	info, err := os.Lstat(from)
	switch {
	case err != nil:
		return err
	case info.IsDir():
		return errFolder
	case info.Mode().Type()&^fs.ModeSymlink != 0:
		return nil // git ignores sockets and pipes
	}
	if existing, err := os.Lstat(to); err == nil && os.SameFile(info, existing) {
		return nil // both paths can lead to one file through a link to a folder: removing it would delete the original
	}
	if err := confined.Remove(to); err != nil && !errors.Is(err, fs.ErrNotExist) { // it can be a link, or shared
		return err
	}
	if err := cmp.Or(confined.MkdirAll(filepath.Dir(to), 0o755), copyContent(from, to, info.Mode())); err != nil {
		return err
	}
	at := unix.NsecToTimespec(info.ModTime().UnixNano())
	return unix.UtimesNanoAt(unix.AT_FDCWD, to, []unix.Timespec{at, at}, unix.AT_SYMLINK_NOFOLLOW)
}

// copyContent creates a file or a symbolic link with the content of another one.
func copyContent(from, to string, mode fs.FileMode) error {
	if mode&fs.ModeSymlink != 0 {
		target, err := os.Readlink(from)
		if err != nil {
			return err
		}
		return confined.Symlink(target, to)
	}
	source, err := confined.OpenOwn(from)
	if err != nil {
		return err
	}
	defer func() { _ = source.Close() }()
	file, err := confined.OpenFile(to, os.O_CREATE|os.O_EXCL|os.O_WRONLY, mode.Perm()|0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, source) // on Linux, a copy shares the blocks if the file system supports that
	return errors.Join(err, file.Close())
}

// Copy copies a folder with its symbolic links, and the modes and times of its files. It replaces existing files. It
// follows links on the way to both paths, so no workflow may choose them.
func Copy(from, to string) error {
	return filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		relative, _ := filepath.Rel(from, path) // path is below from
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return confined.MkdirAll(filepath.Join(to, relative), 0o755)
		}
		return copyFile(path, filepath.Join(to, relative))
	})
}

// CopyFrom copies a path in a folder to a disk. No link can lead it out of that folder.
func CopyFrom(folder, name string, out Disk, to string) error {
	return In(folder, func(d Disk) error { return d.Copy(filepath.Join(folder, name), out, to) })
}

// CopyWithTimes is CopyFrom for a whole folder. Files and folders keep their times, unless out is Host.
func CopyWithTimes(folder string, out Disk, to string) error {
	return In(folder, func(d Disk) error {
		if err := d.Copy(folder, out, to); err != nil || out.root == nil {
			return err
		}
		return d.walkPairs(folder, to, func(from, to string, kind fs.FileMode) error {
			if info, err := d.Stat(from); err == nil && kind&fs.ModeSymlink == 0 {
				_ = out.root.Chtimes(out.name(to), info.ModTime(), info.ModTime()) // a container's user may own it
			}
			return nil
		})
	})
}

// Copy copies a file, or a folder with its symbolic links and modes, to another disk. It overwrites existing files.
func (d Disk) Copy(from string, out Disk, to string) error {
	if err := out.check(to); err != nil {
		return err
	}
	return d.walkPairs(from, to, func(from, to string, kind fs.FileMode) error { return d.copyOne(from, out, to, kind) })
}

// walkPairs calls visit for everything in the folder from, with the corresponding path in the folder to.
func (d Disk) walkPairs(from, to string, visit func(from, to string, kind fs.FileMode) error) error {
	return d.Walk(from, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		relative, _ := filepath.Rel(from, path) // path is below from
		return visit(path, filepath.Join(to, relative), entry.Type())
	})
}

// copyOne copies a file, a symbolic link, or a folder without its content. It ignores sockets and pipes, as git does.
func (d Disk) copyOne(from string, out Disk, to string, kind fs.FileMode) error {
	switch kind {
	case 0:
		return d.CopyFile(from, out, to)
	case fs.ModeDir:
		return out.mkdirAll(to)
	case fs.ModeSymlink:
		link, err := d.files.Readlink(d.name(from))
		if err != nil {
			return err
		}
		return out.Symlink(link, to)
	}
	return nil
}

// Symlink creates or replaces a symbolic link, and creates its folder.
func (d Disk) Symlink(target, path string) error {
	if err := d.mkdirAll(filepath.Dir(path)); err != nil {
		return err
	}
	_ = d.files.Remove(d.name(path)) // if it fails, Symlink returns an error
	return d.files.Symlink(target, d.name(path))
}

// CopyFile copies a file with its mode to another disk. It follows symbolic links.
func (d Disk) CopyFile(from string, out Disk, to string) error {
	source, err := d.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = source.Close() }()
	info, err := source.Stat()
	if err != nil {
		return err
	}
	return out.Write(to, source, info.Mode().Perm()|0o600)
}

// setFolderTimes sets the time of each folder to that of the newest file below it, and returns the outermost. Otherwise
// tools that cache results, such as go test, would take new folders for changed ones.
func setFolderTimes(folder string) (time.Time, error) {
	entries, err := os.ReadDir(folder)
	times := []time.Time{time.Unix(0, 0)}
	for _, entry := range entries {
		info, failed := entry.Info()
		switch {
		case failed == nil && !entry.IsDir():
			times = append(times, info.ModTime())
		case failed == nil && entry.Name() != ".git":
			var at time.Time
			at, failed = setFolderTimes(filepath.Join(folder, entry.Name()))
			times = append(times, at)
		}
		err = cmp.Or(err, failed)
	}
	newest := slices.MaxFunc(times, time.Time.Compare)
	return newest, cmp.Or(err, os.Chtimes(folder, newest, newest))
}
