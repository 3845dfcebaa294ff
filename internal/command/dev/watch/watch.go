// Package watch reports saved files. It uses the events of the file system and never polls.
package watch

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/fsnotify/fsnotify"
)

// ErrFull means that the kernel watches no more folders.
var ErrFull = errors.New("the kernel watches no more files: raise fs.inotify.max_user_watches and max_user_instances")

// generated are folders that tools write.
var generated = []string{
	"node_modules", "target", "build", "dist", "out", ".next", ".git", ".gradle", ".idea", ".local", "coverage", ".turbo",
}

// quiet is how long nothing may change before a set of changes is complete. Editors write a file in several steps, and
// a change of the branch touches thousands.
const quiet = 40 * time.Millisecond

// Files calls changed with the files below the folders that were saved or deleted, until the context ends. Calls do not
// overlap: changes during a call are reported together by the next one.
func Files(ctx context.Context, folders []string, changed func(paths []string)) error {
	watcher, err := fsnotify.NewWatcher()
	if err != nil {
		return explain(err)
	}
	defer func() { _ = watcher.Close() }()
	for _, folder := range folders {
		if _, err := add(watcher, folder); err != nil {
			return err
		}
	}
	c := collector{watcher: watcher}
	timer := time.NewTimer(time.Hour)
	for {
		select {
		case <-ctx.Done():
			return nil
		case err := <-watcher.Errors:
			if errors.Is(err, fsnotify.ErrEventOverflow) { // too many changes to name: report everything
				c.addAll(folders)
				timer.Reset(quiet)
				continue
			}
			return explain(err)
		case event := <-watcher.Events:
			if err := c.take(event); err != nil {
				return err
			}
			timer.Reset(quiet)
		case <-timer.C:
			if paths := c.takePaths(); len(paths) > 0 {
				changed(paths)
			}
		}
	}
}

type collector struct {
	watcher *fsnotify.Watcher
	paths   []string
	// created are the paths that were new when their first event came.
	created []string
}

// takePaths returns the collected paths and forgets them. It leaves out temporary files, which are gone already.
func (c *collector) takePaths() []string {
	paths := slices.DeleteFunc(c.paths, func(path string) bool {
		_, err := os.Lstat(path)
		return errors.Is(err, fs.ErrNotExist) && slices.Contains(c.created, path)
	})
	c.paths, c.created = nil, nil
	return paths
}

func (c *collector) take(event fsnotify.Event) error {
	if event.Op == fsnotify.Chmod || ignored(event.Name) {
		return nil
	}
	if info, err := os.Stat(event.Name); err == nil && info.IsDir() {
		files, err := add(c.watcher, event.Name) // files can be in it already
		for _, file := range files {
			c.add(file)
		}
		return err
	}
	if event.Has(fsnotify.Create) && !slices.Contains(c.paths, event.Name) {
		c.created = append(c.created, event.Name)
	}
	c.add(event.Name)
	return nil
}

func (c *collector) add(path string) {
	if !slices.Contains(c.paths, path) {
		c.paths = append(c.paths, path)
	}
}

func (c *collector) addAll(folders []string) {
	for _, folder := range folders {
		files, _ := add(c.watcher, folder)
		for _, file := range files {
			c.add(file)
		}
	}
}

// add watches a folder with those in it, and returns the files.
func add(watcher *fsnotify.Watcher, folder string) (files []string, err error) {
	err = filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil // deleted meanwhile
		case err != nil:
			return err
		case !entry.IsDir():
			files = append(files, path)
			return nil
		case path != folder && slices.Contains(generated, entry.Name()):
			return filepath.SkipDir
		}
		if err := watcher.Add(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return explain(err)
		}
		return nil
	})
	return files, err
}

// ignored reports whether a file is temporary: editors save beside the file and rename.
func ignored(path string) bool {
	name := filepath.Base(path)
	return slices.Contains(generated, name) || name == "4913" || // vim tests with this name whether it can write
		name[0] == '.' && filepath.Ext(name) == ".swp" || name[len(name)-1] == '~' ||
		strings.HasPrefix(name, ".#") // Emacs marks files with unsaved changes
}

func explain(err error) error {
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EMFILE) {
		return ErrFull
	}
	return fmt.Errorf("watch the sources: %w", err)
}
