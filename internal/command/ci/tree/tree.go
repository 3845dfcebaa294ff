// Package tree gives each job of a run its own checkout: HEAD with the uncommitted changes and the
// untracked files that git does not ignore. Jobs therefore cannot modify the developer's files or
// see files of other jobs.
//
// It also has the functions for git and for folders that the other packages share.
package tree

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/paws360/pawskind/internal/host/confined"
)

// Snapshot is a copy of the repository at the beginning of a run.
type Snapshot struct {
	folder string
	files  []string
	// Submodules are folders of submodules and nested repositories. They stay empty.
	Submodules []string
}

// Take copies the repository's files to a new folder. Later edits do not affect the run.
func Take(ctx context.Context, repo, folder string) (*Snapshot, error) {
	s := &Snapshot{folder: folder}
	if err := confined.MkdirAll(s.tree(), 0o700); err != nil {
		return nil, fmt.Errorf("create a folder for the run's files: %w", err)
	}
	if err := s.clone(ctx, repo); err != nil {
		return nil, err
	}
	listed, err := List(ctx, repo)
	if err != nil {
		return nil, err
	}
	for _, name := range listed {
		switch err := copyFile(filepath.Join(repo, name), filepath.Join(s.tree(), name)); {
		case err == nil:
			s.files = append(s.files, name)
		case errors.Is(err, errFolder):
			s.Submodules = append(s.Submodules, strings.TrimSuffix(name, "/"))
		case errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ENOTDIR): // deleted and not committed
		default:
			return nil, fmt.Errorf("copy %s: %w", name, err)
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
	}
	return s, nil
}

func (s *Snapshot) tree() string { return filepath.Join(s.folder, "tree") }
func (s *Snapshot) git() string  { return filepath.Join(s.folder, "clone", ".git") }

// Copy copies a file or a folder of the repository to a disk. Neither the name nor a link can lead out of it.
func (s *Snapshot) Copy(name string, out Disk, to string) error {
	return CopyFrom(s.tree(), filepath.Join("/", name), out, to)
}

// login matches the user and the password in the address of a remote. Either can be a token.
var login = regexp.MustCompile(`(?i)^(https?://)[^/]*@`)

// clone creates the snapshot's git folder. It shares the objects of the repository.
func (s *Snapshot) clone(ctx context.Context, repo string) error {
	// The copies have the times and sizes of the originals. With these settings, git does not read
	// every file to see that it is unchanged.
	_, err := Git(
		ctx, repo, "clone", "--quiet", "--shared", "--no-checkout", "--config", "core.checkStat=minimal",
		"--config", "core.trustctime=false", "--", repo, filepath.Dir(s.git()),
	)
	if err != nil {
		return err
	}
	index, err := Git(ctx, repo, "rev-parse", "--path-format=absolute", "--git-path", "index")
	if err != nil {
		return err
	}
	if err := copyFile(index, filepath.Join(s.git(), "index")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("copy git's index: %w", err)
	}
	if origin, err := Git(ctx, repo, "config", "--get", "remote.origin.url"); err == nil {
		_, err = Git(ctx, repo, "--git-dir", s.git(), "config", "remote.origin.url", login.ReplaceAllString(origin, "$1"))
		return err
	}
	// The origin of the clone is the user's own repository, whose branches a job must not overwrite.
	_, err = Git(ctx, repo, "--git-dir", s.git(), "config", "remote.origin.pushurl", "/the-repository-has-no-origin")
	return err
}

// Checkout copies the wanted files into a folder with its own git folder. The other tracked files
// are marked in git's index, so that they do not appear as deleted. It follows links on the way to the
// folder, so no container may be able to change that.
func (s *Snapshot) Checkout(ctx context.Context, folder string, wanted func(name string) bool) error {
	if err := confined.RemoveAll(filepath.Join(folder, ".git")); err != nil {
		return err
	}
	if err := Copy(s.git(), filepath.Join(folder, ".git")); err != nil {
		return fmt.Errorf("copy git's folder: %w", err)
	}
	left := map[string]bool{}
	for _, name := range s.files {
		if !wanted(name) {
			left[name] = true
			continue
		}
		if err := copyFile(filepath.Join(s.tree(), name), filepath.Join(folder, name)); err != nil {
			return fmt.Errorf("copy %s: %w", name, err)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	for _, name := range s.Submodules {
		if err := confined.MkdirAll(filepath.Join(folder, name), 0o755); err != nil {
			return err
		}
	}
	if _, err := setFolderTimes(folder); err != nil {
		return fmt.Errorf("set the modification times of the folders of %s: %w", folder, err)
	}
	return markSkipped(ctx, folder, left)
}

// MakeShallow leaves only one commit in the history of a checkout, and no other branches, as GitHub does by default. It
// also removes the tags, unless they are wanted.
func MakeShallow(ctx context.Context, folder, commit string, tags bool) error {
	if commit == "" {
		return nil
	}
	list := []string{"for-each-ref", "--format=delete %(refname)", "refs/remotes"}
	if !tags {
		list = append(list, "refs/tags")
	}
	refs, err := Git(ctx, folder, list...)
	if err != nil {
		return err
	}
	if refs != "" {
		if _, err := runGit(ctx, folder, strings.NewReader(refs+"\n"), "update-ref", "--no-deref", "--stdin"); err != nil {
			return err
		}
	}
	return confined.WriteFile(filepath.Join(folder, ".git", "shallow"), []byte(commit+"\n"), 0o644)
}

// markSkipped sets git's skip-worktree flag on the tracked ones of the files.
func markSkipped(ctx context.Context, folder string, names map[string]bool) error {
	if len(names) == 0 {
		return nil
	}
	tracked, err := Git(ctx, folder, "ls-files", "-z")
	if err != nil {
		return err
	}
	list := slices.DeleteFunc(strings.Split(tracked, "\x00"), func(name string) bool { return !names[name] })
	in := strings.NewReader(strings.Join(list, "\x00"))
	_, err = runGit(ctx, folder, in, "update-index", "-z", "--skip-worktree", "--stdin")
	return err
}
