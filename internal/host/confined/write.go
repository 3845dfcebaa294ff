package confined

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// OpenFile is os.OpenFile. In the local folder it opens no link, which could lead to the passwords there.
func OpenFile(path string, flags int, mode fs.FileMode) (*os.File, error) {
	return in(path, func(root *os.Root, inner string) (*os.File, error) {
		p, _ := locate(path)
		if info, err := root.Lstat(inner); p.local && err == nil && info.Mode()&fs.ModeSymlink != 0 {
			return nil, errLink
		}
		return root.OpenFile(inner, flags, mode)
	}, func() (*os.File, error) { return os.OpenFile(path, flags, mode) })
}

// Create is os.Create.
func Create(path string) (*os.File, error) {
	return OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o666)
}

// WriteFile is os.WriteFile.
func WriteFile(path string, content []byte, mode fs.FileMode) error {
	file, err := OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, mode)
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return errors.Join(err, file.Close())
}

// Chmod is os.Chmod.
func Chmod(path string, mode fs.FileMode) error {
	return change(path, func(root *os.Root, inner string) error { return root.Chmod(inner, mode) },
		func() error { return os.Chmod(path, mode) })
}

// Mkdir is os.Mkdir.
func Mkdir(path string, mode fs.FileMode) error {
	return change(path, func(root *os.Root, inner string) error { return root.Mkdir(inner, mode) },
		func() error { return os.Mkdir(path, mode) })
}

// MkdirAll is os.MkdirAll.
func MkdirAll(path string, mode fs.FileMode) error {
	if p, found := locate(path); found && p.moved == "" {
		root := p.project
		if p.local {
			root = filepath.Join(root, Local)
		}
		if err := os.MkdirAll(root, mode); err != nil { // it creates nothing behind a link
			return err
		}
	}
	return change(path, func(root *os.Root, inner string) error { return root.MkdirAll(inner, mode) },
		func() error { return os.MkdirAll(path, mode) })
}

// Remove is os.Remove.
func Remove(path string) error {
	return change(path, (*os.Root).Remove, func() error { return os.Remove(path) })
}

// RemoveAll is os.RemoveAll.
func RemoveAll(path string) error {
	err := change(path, (*os.Root).RemoveAll, func() error { return os.RemoveAll(path) })
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// Symlink is os.Symlink.
func Symlink(target, path string) error {
	return change(path, func(root *os.Root, inner string) error { return root.Symlink(target, inner) },
		func() error { return os.Symlink(target, path) })
}

// Rename is os.Rename. It follows no link at the end of either path.
func Rename(from, to string) error {
	if err := errors.Join(checkFolder(filepath.Dir(from)), checkFolder(filepath.Dir(to))); err != nil {
		return err
	}
	return os.Rename(from, to)
}

// CreateTemp is os.CreateTemp.
func CreateTemp(folder, pattern string) (*os.File, error) {
	if err := checkFolder(folder); err != nil {
		return nil, err
	}
	return os.CreateTemp(folder, pattern)
}

// MkdirTemp is os.MkdirTemp.
func MkdirTemp(folder, pattern string) (string, error) {
	if err := checkFolder(folder); err != nil {
		return "", err
	}
	made, err := os.MkdirTemp(folder, pattern)
	if err == nil {
		Trust(made)
	}
	return made, err
}

// checkFolder returns an error if the way to the files of a folder leads out.
func checkFolder(folder string) error {
	if folder == "" {
		return nil
	}
	err := change(filepath.Join(folder, "file"), func(root *os.Root, inner string) error {
		_, err := root.Stat(filepath.Dir(inner))
		return err
	}, func() error { return nil })
	if errors.Is(err, errLink) {
		return named(errLink, folder)
	}
	return nil // the operation reports it
}
