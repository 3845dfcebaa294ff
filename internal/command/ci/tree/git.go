package tree

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/paws360/pawskind/internal/host/git"
)

// Git runs git in a folder and returns its output without the last line end. It takes no optional
// locks and asks for no password.
func Git(ctx context.Context, folder string, args ...string) (string, error) {
	return runGit(ctx, folder, nil, args...)
}

func runGit(ctx context.Context, folder string, in io.Reader, args ...string) (string, error) {
	command := git.Command(ctx, folder, args...)
	command.Stdin = in
	var stderr strings.Builder
	command.Stderr = &stderr
	out, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", args[0], err, strings.TrimSpace(stderr.String()))
	}
	return strings.TrimRight(string(out), "\n"), nil
}

// List returns the names of tracked files, and of untracked files that git does not ignore. A nested
// repository is one name with a slash at its end.
func List(ctx context.Context, folder string) ([]string, error) {
	out, err := Git(ctx, folder, "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--deduplicate")
	if err != nil || out == "" {
		return nil, err
	}
	return strings.Split(strings.TrimSuffix(out, "\x00"), "\x00"), nil
}
