package project

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/git"
	"github.com/paws360/pawskind/internal/problem"
)

// Prepare creates the folder of local files, with the checkout's ID. Only the user can read it, and git ignores it.
func (c *Config) Prepare() error {
	if err := CheckLocal(c.Root); err != nil {
		return err
	}
	if err := confined.MkdirAll(c.Local(), 0o700); err != nil {
		return problem.New(problem.FileFailed, "cannot create %s", c.Local()).Because(err)
	}
	ignore := filepath.Join(c.Local(), ".gitignore")
	if !confined.Exists(ignore) {
		if err := confined.WriteFile(ignore, []byte("*\n"), 0o644); err != nil {
			return problem.New(problem.FileFailed, "cannot write %s", ignore).Because(err)
		}
	}
	return c.keepID()
}

// CheckLocal refuses a repository that has a link in the local folder of a project, or a submodule, which can have
// links. They would lead pawskind to other files of the user. Nor may it choose the ID of its checkout.
func CheckLocal(root string) error { return CheckTracked(root, LocalFolder) }

// CheckTracked is CheckLocal for other files of pawskind, by their names in a folder.
func CheckTracked(root string, names ...string) error {
	for _, entry := range git.Tracked(root, names...) {
		name, kind := entry.Name, map[string]string{git.Link: "link", git.Submodule: "submodule"}[entry.Mode]
		if strings.EqualFold(name, LocalFolder+"/"+checkoutFile) {
			kind = "ID"
		}
		if kind != "" {
			return problem.New(problem.DataForeign, "the repository has the %s %s among pawskind's own files", kind, name).
				Do("Remove it: git rm %s", Relative(filepath.Join(root, name)))
		}
	}
	return nil
}

// Lock blocks other commands that change the project until unlock is called or the process ends.
func (c *Config) Lock() (unlock func(), err error) {
	if err := c.Prepare(); err != nil {
		return nil, err
	}
	name := filepath.Join(c.Local(), "lock")
	file, err := confined.OpenFile(name, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, problem.New(problem.FileFailed, "cannot open %s", name).Because(err)
	}
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		holder, _ := confined.ReadFile(name)
		_ = file.Close()
		if errors.Is(err, syscall.EWOULDBLOCK) {
			return nil, problem.New(
				problem.Busy,
				"another pawskind (process %s) is changing this project",
				strings.TrimSpace(string(holder)),
			)
		}
		return nil, problem.New(problem.FileFailed, "cannot lock %s", name).Because(err)
	}
	_ = file.Truncate(0)
	_, _ = fmt.Fprintf(file, "%d\n", os.Getpid())
	return func() { _ = file.Close() }, nil
}
