// Package git starts git so that a repository cannot make it run a program.
package git

import (
	"context"
	"os"
	"os/exec"
	"slices"
)

// safe are the options of each command. A committed folder can look like a bare repository, with a configuration of its
// own, and git would run its file monitor.
var safe = []string{"-c", "safe.bareRepository=explicit", "-c", "core.fsmonitor=false"}

// Command returns a command of git in a folder. It takes no optional locks and asks for no password.
func Command(ctx context.Context, folder string, args ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, "git", slices.Concat(safe, args)...)
	command.Dir = folder
	command.Env = append(os.Environ(), "GIT_OPTIONAL_LOCKS=0", "GIT_TERMINAL_PROMPT=0", "LC_ALL=C")
	return command
}
