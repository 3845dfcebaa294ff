package githook

import (
	"fmt"
	"strings"
)

// PrePush runs the workflows before each push.
var PrePush = Hook{"pre-push", hookMark, prePushScript, "it runs the workflows before each push"}

// hookMark identifies the pre-push hook.
const hookMark = "# pawskind ci pre-push hook"

// prePushScript returns a pre-push hook that runs the workflows. If it cannot find pawskind, it fails. It
// ignores the refs that git passes on stdin.
func prePushScript(program string) string {
	return fmt.Sprintf(`#!/bin/sh
%s: made by 'pawskind ci install-hook', removed with --remove.
# 'git push --no-verify' pushes without it.
program=%s
[ -x "$program" ] || program=$(command -v pawskind) || {
  echo "[CI] the pre-push hook does not find pawskind | Install it, or remove the hook" >&2
  exit 1
}
exec "$program" ci </dev/null
`, hookMark, shellQuote(program))
}

// PostMerge hands a changed description over after a git pull.
var PostMerge = Hook{
	event: "post-merge", mark: "# pawskind diff post-merge hook", Effect: "it updates the comparison after each git pull",
	script: func(program string) string {
		return "#!/bin/sh\n# pawskind diff post-merge hook: made by 'pawskind diff install-hook', removed with --remove.\n" +
			shellQuote(program) + " status --quiet >/dev/null 2>&1 || true\n"
	},
}

// PostCheckout lets the databases' data follow the branch. The project can be a part of the repository.
func PostCheckout(project string) Hook {
	return Hook{
		event: "post-checkout", mark: "# pawskind snapshot post-checkout hook of " + project,
		Effect: "each branch keeps its own data",
		script: func(program string) string {
			return fmt.Sprintf(`#!/bin/sh
# pawskind snapshot post-checkout hook of %s
# It was made by 'pawskind snapshot install-hook', and --remove removes it.
[ "$3" = 1 ] || exit 0 # the branch is the same
program=%s
[ -x "$program" ] || program=pawskind
(cd %s && "$program" snapshot switch) || true
`, project, shellQuote(program), shellQuote(project))
		},
	}
}

func shellQuote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
