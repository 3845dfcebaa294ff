package cache

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sync/errgroup"

	"github.com/paws360/pawskind/internal/command/ci/tree"
)

// listing has the files that jobs can read, at one moment: tracked files, and untracked files that
// git does not ignore.
type listing map[string]*known

// list returns the files of the repository in a folder of root and of those nested in it, without reading them.
func list(ctx context.Context, root, folder string) (listing, error) {
	names, err := tree.List(ctx, filepath.Join(root, folder))
	files := listing{}
	for _, name := range names {
		name = path.Join(folder, name)
		switch info, err := os.Lstat(filepath.Join(root, name)); {
		case name == ".local" || strings.HasPrefix(name, ".local/"): // written by pawskind, even if git does not ignore it
		case errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR): // deleted but still in git's index
		case err != nil:
			return nil, fmt.Errorf("inspect %s: %w", name, err)
		case !info.IsDir():
			files[name] = &known{Stamp: stampOf(info)}
		default: // a nested repository, or the empty folder of a submodule
			if _, err := os.Lstat(filepath.Join(root, name, ".git")); err == nil {
				nested, err := list(ctx, root, name)
				if err != nil {
					return nil, err
				}
				maps.Copy(files, nested)
			}
		}
	}
	return files, err
}

// hash adds the digests of the files.
func (l listing) hash(root string, h *hasher) error {
	var group errgroup.Group
	group.SetLimit(2 * runtime.NumCPU())
	for name, file := range l {
		group.Go(func() (err error) {
			file.Sum, err = h.content(filepath.Join(root, name), file.Stamp)
			return err
		})
	}
	return group.Wait()
}

// content returns a digest of the files for which reads returns true.
func (l listing) content(reads func(string) bool) string {
	return l.digest(reads, func(file *known) string { return file.Sum })
}

// stamp returns a digest of the stamps of the files for which reads returns true. Unlike content,
// it also changes if a file is modified and then restored.
func (l listing) stamp(reads func(string) bool) string {
	return l.digest(reads, func(file *known) string { return fmt.Sprint(file.Stamp) })
}

func (l listing) digest(reads func(string) bool, of func(*known) string) string {
	var texts []string
	for _, name := range slices.Sorted(maps.Keys(l)) {
		if reads(name) {
			texts = append(texts, name, of(l[name]))
		}
	}
	return digest(texts...)
}

// commit returns a digest of what a job can read from git: the commit, its branch, the tags and the
// remote's address.
func commit(ctx context.Context, root string) string {
	var facts []string
	for _, args := range [][]string{
		{"rev-parse", "HEAD"},
		{"symbolic-ref", "-q", "HEAD"},
		{"for-each-ref", "--format=%(objectname) %(refname)", "refs/tags"},
		{"config", "--get", "remote.origin.url"},
	} {
		out, _ := tree.Git(ctx, root, args...) // fails for example before the first commit, or with a detached HEAD
		facts = append(facts, out)
	}
	return digest(facts...)
}
