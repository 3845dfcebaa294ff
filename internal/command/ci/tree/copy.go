package tree

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sys/unix"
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
	if err := os.Remove(to); err != nil && !errors.Is(err, fs.ErrNotExist) { // it can be a link, or shared
		return err
	}
	if err := (Disk{}).copyOne(from, Disk{}, to, info.Mode().Type()); err != nil {
		return err
	}
	at := unix.NsecToTimespec(info.ModTime().UnixNano())
	return unix.UtimesNanoAt(unix.AT_FDCWD, to, []unix.Timespec{at, at}, unix.AT_SYMLINK_NOFOLLOW)
}

// Copy copies a folder with its symbolic links, and the modes and times of its files. It replaces existing files.
func Copy(from, to string) error {
	return Disk{}.walkPairs(from, to, func(from, to string, kind fs.FileMode) error {
		if kind.IsDir() {
			return os.MkdirAll(to, 0o755)
		}
		return copyFile(from, to)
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
		link, err := d.files().Readlink(d.name(from))
		if err = cmp.Or(err, out.mkdirAll(filepath.Dir(to))); err != nil {
			return err
		}
		_ = out.files().Remove(out.name(to)) // if it fails, Symlink returns an error
		return out.files().Symlink(link, out.name(to))
	}
	return nil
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
