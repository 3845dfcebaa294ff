package githook

import (
	"context"
	"os"
	"strings"

	"github.com/paws360/pawskind/internal/host/git"
	"github.com/paws360/pawskind/internal/problem"
)

// variables tie git to a repository. Source: `git rev-parse --local-env-vars`.
var variables = []string{
	"GIT_ALTERNATE_OBJECT_DIRECTORIES", "GIT_COMMON_DIR", "GIT_CONFIG", "GIT_CONFIG_COUNT",
	"GIT_CONFIG_PARAMETERS", "GIT_DIR", "GIT_GRAFT_FILE", "GIT_IMPLICIT_WORK_TREE", "GIT_INDEX_FILE",
	"GIT_INTERNAL_SUPER_PREFIX", "GIT_NO_REPLACE_OBJECTS", "GIT_OBJECT_DIRECTORY", "GIT_PREFIX",
	"GIT_REPLACE_REF_BASE", "GIT_SHALLOW_FILE", "GIT_WORK_TREE",
}

// UnsetVariables removes variables from the environment. Git sets GIT_DIR for a hook in a
// linked worktree. The git commands of a run would then change the developer's repository instead
// of the jobs' checkouts.
func UnsetVariables() {
	for _, name := range variables {
		_ = os.Unsetenv(name) // cannot fail for these names
	}
}

// Repository returns the root of the git repository that contains a folder.
func Repository(ctx context.Context, folder string) (string, error) {
	return runGit(ctx, folder, "rev-parse", "--show-toplevel")
}

// Switched returns the names of the previous and the present branch after a checkout. A name is "" for a commit that is
// no branch.
func Switched(ctx context.Context, folder string) (from, to string, err error) {
	if to, err = runGit(ctx, folder, "branch", "--show-current"); err != nil {
		return "", "", err
	}
	from, _ = runGit(ctx, folder, "rev-parse", "--abbrev-ref", "@{-1}") // the first checkout has no previous one
	return from, to, nil
}

// runGit runs git in a folder and returns its output without trailing newlines.
func runGit(ctx context.Context, folder string, args ...string) (string, error) {
	command := git.Command(ctx, folder, args...)
	var stderr strings.Builder
	command.Stderr = &stderr
	out, err := command.Output()
	if err != nil {
		what := strings.TrimSpace(stderr.String())
		if what == "" {
			what = err.Error()
		}
		return "", problem.New(problem.NoRepository, "git %s in %s: %s", strings.Join(args, " "), folder, what)
	}
	return strings.TrimRight(string(out), "\n"), nil
}
