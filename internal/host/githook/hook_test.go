package githook

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The name of the program contains a quote, which the hook must escape.
func TestPrePush_ReturnsExitStatus(t *testing.T) {
	folder := t.TempDir()
	program := filepath.Join(folder, "it's pawskind")
	file := filepath.Join(folder, "pre-push")
	require.NoError(t, os.WriteFile(program, []byte("#!/bin/sh\necho \"ran $*\"\nexit 7\n"), 0o755))
	require.NoError(t, write(file, prePushScript(program)))
	command := exec.Command(file, "origin", "git@example.org:a/b.git")
	out, err := command.Output()
	require.Equal(t, "ran ci\n", string(out))
	require.Error(t, err)
	require.Equal(t, 7, command.ProcessState.ExitCode())

	require.NoError(t, os.Remove(program))
	command = exec.Command(file)
	command.Env = []string{"PATH=/usr/bin:/bin"}
	out, err = command.CombinedOutput()
	require.Error(t, err, "without pawskind the push fails")
	require.Contains(t, string(out), "does not find pawskind")
}

func TestPostCheckout_RunsAfterAChangeOfTheBranch(t *testing.T) {
	folder := t.TempDir()
	run := func(arguments ...string) {
		t.Helper()
		author := []string{"-c", "user.name=a", "-c", "user.email=a@example.org"}
		command := exec.Command("git", append(author, arguments...)...)
		command.Dir = folder
		output, err := command.CombinedOutput()
		require.NoError(t, err, string(output))
	}
	run("init", "--quiet", "--initial-branch=main")
	run("commit", "--quiet", "--allow-empty", "--message=one")
	program := filepath.Join(t.TempDir(), "pawskind")
	require.NoError(t, os.WriteFile(program, []byte("#!/bin/sh\necho \"$@\" >>called\n"), 0o755))
	require.NoError(t, write(filepath.Join(folder, ".git/hooks/post-checkout"), PostCheckout(folder).script(program)))
	run("checkout", "--quiet", "-b", "feature")
	require.NoError(t, os.WriteFile(filepath.Join(folder, "new"), nil, 0o600))
	run("add", "new")
	run("commit", "--quiet", "--message=two")
	run("checkout", "--quiet", "HEAD", "--", "new") // changes no branch
	run("checkout", "--quiet", "main")
	called, err := os.ReadFile(filepath.Join(folder, "called"))
	require.NoError(t, err)
	require.Equal(t, 2, strings.Count(string(called), "snapshot switch"), string(called))
	from, to, err := Switched(t.Context(), folder)
	require.NoError(t, err)
	require.Equal(t, []string{"feature", "main"}, []string{from, to})
}

// In a linked worktree git sets GIT_DIR for its hooks. A run once changed the index of the
// developer's own repository.
func TestUnsetVariables(t *testing.T) {
	known, err := exec.Command("git", "rev-parse", "--local-env-vars").Output()
	require.NoError(t, err)
	for name := range strings.FieldsSeq(string(known)) {
		require.Contains(t, variables, name)
	}
	t.Setenv("GIT_DIR", "/elsewhere")
	UnsetVariables()
	_, set := os.LookupEnv("GIT_DIR")
	require.False(t, set)
}
