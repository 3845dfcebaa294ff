// Package githook installs the git hooks of pawskind in the repository of a project.
package githook

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Hook is a script that git runs at an event.
type Hook struct {
	// event is the name that git gives the hook.
	event string
	// mark identifies hooks that pawskind has written.
	mark string
	// script returns the hook for the path of pawskind.
	script func(program string) string
	// Effect says what it does.
	Effect string
}

// Install installs the hook in the repository that contains a folder, and returns its file.
func (h Hook) Install(ctx context.Context, folder string) (string, error) {
	file, _, err := h.find(ctx, folder)
	if err != nil {
		return "", err
	}
	if err := checkOwn(ctx, folder, file); err != nil {
		return "", err
	}
	program, err := os.Executable()
	if err != nil {
		return "", fmt.Errorf("find this program: %w", err)
	}
	if err := write(file, h.script(program)); err != nil {
		return "", problem.New(problem.FileFailed, "cannot write %s", file).Because(err)
	}
	return file, nil
}

// Remove removes the hook, and returns its file, or an empty string if there was none.
func (h Hook) Remove(ctx context.Context, folder string) (string, error) {
	file, present, err := h.find(ctx, folder)
	if err != nil || !present {
		return "", err
	}
	if err := confined.Remove(file); err != nil {
		return "", problem.New(problem.FileFailed, "cannot remove %s", file).Because(err)
	}
	return file, nil
}

// find returns the file of the hook, and whether it exists. It returns an error if another program wrote it.
func (h Hook) find(ctx context.Context, folder string) (file string, present bool, err error) {
	repo, err := Repository(ctx, folder)
	if err != nil {
		return "", false, err
	}
	hooks, err := runGit(ctx, repo, "rev-parse", "--git-path", "hooks") // respects core.hooksPath
	if err != nil {
		return "", false, err
	}
	if !filepath.IsAbs(hooks) {
		hooks = filepath.Join(repo, hooks)
	}
	file = filepath.Join(hooks, h.event)
	content, err := confined.ReadOwn(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", false, problem.New(problem.FileFailed, "cannot read %s", file).Because(err)
	}
	present = err == nil
	if present && !strings.Contains(string(content), h.mark) {
		return "", false, problem.New(problem.HookForeign, "%s is a hook of another program", project.Relative(file))
	}
	return file, present, nil
}

// checkOwn refuses a hook outside of the repository and its git folder. Other repositories would run it, too.
func checkOwn(ctx context.Context, folder, file string) error {
	own, err := runGit(ctx, folder, "rev-parse", "--path-format=absolute", "--show-toplevel", "--git-common-dir")
	if err != nil {
		return err
	}
	for path := range strings.SplitSeq(own, "\n") {
		if project.Within(project.Resolve(path), project.Resolve(file)) {
			return nil
		}
	}
	return problem.New(problem.HookForeign, "git takes its hooks from %s, which other repositories can use too",
		filepath.Dir(project.Resolve(file))).Do("Give this repository its own: git config core.hooksPath .git/hooks")
}

func write(file, content string) error {
	if err := confined.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	if err := confined.WriteFile(file, []byte(content), 0o755); err != nil {
		return err
	}
	return confined.Chmod(file, 0o755) // WriteFile keeps the mode of an existing file
}
