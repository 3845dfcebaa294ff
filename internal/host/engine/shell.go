package engine

import (
	"context"
	"slices"
	"strings"
)

// Script is a Bash script that runs as root in a container of its own.
type Script struct {
	Image string
	// Options are options of run, such as volumes. Without one for it, the container has no network.
	Options []string
	Text    string
	Args    []string
}

// Shell runs a script and returns its output without the final newline. SELinux does not confine the container,
// because the other way to let it read a folder is to relabel the user's files.
func (e *Engine) Shell(ctx context.Context, s Script) (string, error) {
	args := []string{"run", "--rm", "--pull=never", "--user=0", "--security-opt=label=disable", "--entrypoint=bash"}
	if !slices.ContainsFunc(s.Options, func(option string) bool { return strings.HasPrefix(option, "--network") }) {
		args = append(args, "--network=none")
	}
	out, err := e.Output(ctx, slices.Concat(args, s.Options, []string{s.Image, "-c", s.Text, "pawskind"}, s.Args)...)
	return strings.TrimSuffix(string(out), "\n"), err
}
