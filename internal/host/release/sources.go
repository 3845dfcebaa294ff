// Package release provides the sources and programs from which images are built, so that an installed program needs no
// checkout.
package release

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Sources returns the folder with the sources, which the first call creates: from the program's archive, or from Go's
// module cache after 'go install'. It is empty for programs that were built in a checkout.
func Sources() (string, error) {
	caches, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find the cache folder: %w", err)
	}
	releases := filepath.Join(caches, "pawskind", "releases")
	module, installed := installedModule()
	var folder string
	var write func(folder string) error
	switch {
	case len(archive) > 0:
		folder = filepath.Join(releases, strings.TrimSpace(digest))
		write = func(folder string) error { return unpack(archive, folder) }
	case installed:
		folder = filepath.Join(releases, module.Version)
		write = func(folder string) error { return fromModule(module, folder) }
	default:
		return "", nil
	}
	if err := createOnce(folder, write); err != nil {
		return "", fmt.Errorf("write the sources to %s: %w", folder, err)
	}
	return folder, nil
}

// createOnce creates the folder with its files, unless it exists. It is never seen incomplete.
func createOnce(folder string, write func(folder string) error) error {
	if _, err := os.Stat(folder); err == nil || !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(folder), 0o755); err != nil {
		return err
	}
	work, err := os.MkdirTemp(filepath.Dir(folder), ".new-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(work) }()
	if err := write(work); err != nil {
		return err
	}
	if err := os.Chmod(work, 0o755); err != nil {
		return err
	}
	if err := os.Rename(work, folder); err != nil {
		if _, other := os.Stat(folder); other == nil { // another process was faster
			return nil
		}
		return err
	}
	return nil
}

func unpack(archive []byte, folder string) error {
	plain, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		return err
	}
	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	reader := tar.NewReader(plain)
	for {
		header, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if header.Typeflag != tar.TypeReg {
			continue
		}
		if err := root.MkdirAll(filepath.Dir(header.Name), 0o755); err != nil {
			return err
		}
		file, err := root.OpenFile(header.Name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, header.FileInfo().Mode().Perm())
		if err != nil {
			return err
		}
		_, err = io.Copy(file, reader)
		if err := errors.Join(err, file.Close()); err != nil {
			return err
		}
	}
}
