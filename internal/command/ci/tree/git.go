package tree

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/git"
	"github.com/paws360/pawskind/internal/host/project"
)

// Git runs git in a folder and returns its output without the last line end. It takes no optional
// locks and asks for no password.
func Git(ctx context.Context, folder string, args ...string) (string, error) {
	return runGit(ctx, folder, nil, args...)
}

func runGit(ctx context.Context, folder string, in io.Reader, args ...string) (string, error) {
	command := git.Command(ctx, folder, args...)
	command.Stdin = in
	return output(command, args[0])
}

// network matches the variables that git needs to reach a public server.
var network = regexp.MustCompile(`^(PATH|TMPDIR|LC_ALL|(?i:\w+_proxy)|SSL_CERT_\w+|CURL_CA_BUNDLE|` +
	`GIT_(SSL_CAINFO|SSL_CAPATH|EXEC_PATH|TERMINAL_PROMPT))=`)

// AnonymousGit is Git without the user's settings and logins.
func AnonymousGit(ctx context.Context, folder string, args ...string) (string, error) {
	command := git.Command(ctx, folder, append([]string{"-c", "credential.helper="}, args...)...)
	command.Env = slices.DeleteFunc(command.Env, func(variable string) bool { return !network.MatchString(variable) })
	command.Env = append(command.Env, "HOME="+os.DevNull, "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_CONFIG_NOSYSTEM=1")
	return output(command, args[0])
}

func output(command *exec.Cmd, name string) (string, error) {
	var stderr strings.Builder
	command.Stderr = &stderr
	out, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", name, err, strings.TrimSpace(stderr.String()))
	}
	return strings.TrimRight(string(out), "\n"), nil
}

// List returns the names of tracked files, and of untracked files that git does not ignore. A nested
// repository is one name with a slash at its end. Files behind a link that has replaced their folder are left out,
// as are the data and the passwords of pawskind.
func List(ctx context.Context, folder string) ([]string, error) {
	out, err := Git(ctx, folder, "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--deduplicate")
	if err != nil || out == "" {
		return nil, err
	}
	links, private := map[string]bool{}, project.PrivatePaths{}
	return slices.DeleteFunc(strings.Split(strings.TrimSuffix(out, "\x00"), "\x00"), func(name string) bool {
		if private.Has(filepath.Join(folder, name)) { // the repository decides what git ignores
			return true
		}
		for name = path.Dir(path.Clean(name)); name != "." && name != "/"; name = path.Dir(name) {
			if _, known := links[name]; !known {
				_, err := os.Readlink(filepath.Join(folder, name))
				links[name] = err == nil
			}
			if links[name] {
				return true
			}
		}
		return false
	}), nil
}
