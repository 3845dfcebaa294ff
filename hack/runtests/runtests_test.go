package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/slice"
)

// In a checkout of these tests, the test binary is the program.
func TestMain(m *testing.M) {
	if os.Getenv("RUNTESTS") == "" {
		os.Exit(m.Run())
	}
	main()
}

const makefile = `.PHONY: test
test:
	@$(RUNTESTS) core unit -count=1 ./app
test-slow:
	@[ "$$DOES" != "fail at the interrupt" ] || { mkdir -p .local/tests && cd .local/tests && \
		trap 'printf "\tFAIL\t" >01-first.tsv; exit 1' INT && printf "\tok\t" >01-first.tsv && \
		while :; do sleep 1; done; }
	@[ "$$DOES" = nothing ] || $(RUNTESTS) target $@ $(FLAGS)
`

// appTests do what the variable DOES says.
const appTests = `package app

import (
	"os"
	"testing"

	"example/test/slice"
)

var does = os.Getenv("DOES")

func TestQuick(t *testing.T) {}

func TestFirst(t *testing.T) {
	switch does {
	case "unknown":
		slice.Of(t, "third")
	case "move":
		slice.Of(t, "second")
	case "gate":
		t.Skip("slow")
	}
	slice.Of(t, "first")
	switch does {
	case "fail", "fail and hang":
		t.Fatal("it is broken")
	case "skip":
		t.Log("needs root")
		t.Skip("no engine")
	case "allowed":
		t.Run("sub", func(t *testing.T) { t.Skip("this needs root") })
	case "only allowed":
		t.Skip("this needs root")
	case "child":
		t.Run("sub", func(t *testing.T) { slice.Of(t, "second") })
	case "exit":
		t.Log("last words")
		os.Exit(3)
	}
	t.Attr(slice.Measured, "gap 2 s")
}

func TestSecond(t *testing.T) {
	if does == "hang" || does == "fail and hang" {
		select {}
	}
	slice.Of(t, "second")
}
`

// enterCheckout changes to a new repository with two slices.
func enterCheckout(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.CopyFS(filepath.Join(folder, "test/slice"), os.DirFS("../../test/slice")))
	self, err := os.Executable()
	require.NoError(t, err)
	t.Setenv("RUNTESTS", self)
	t.Setenv(slice.Variable, "")
	t.Chdir(folder)
	require.NoError(t, os.Mkdir("app", 0o755))
	ledger := slice.Ledger{
		{Name: slice.Core, Minutes: 20, Target: "test", Arguments: "./..."},
		{Number: 1, Name: "first", Minutes: 15, Target: "test-slow", Arguments: "./app", Skips: "needs root"},
		{Number: 2, Name: "second", Target: "test-slow", Arguments: "./app"},
	}
	mustGit(t, "init")
	commit(t, map[string]string{
		"go.mod": "module example\ngo 1.26\n", "Makefile": makefile, "app/app_test.go": appTests, ".gitignore": ".local",
		slice.File: ledger.Render(),
	})
}

func mustGit(t *testing.T, args ...string) {
	_, err := git(args...)
	require.NoError(t, err)
}

func commit(t *testing.T, files map[string]string) {
	for name, content := range files {
		require.NoError(t, os.WriteFile(name, []byte(content), 0o644))
	}
	mustGit(t, "add", "-A")
	mustGit(t, "-c", "user.name=t", "-c", "user.email=t@localhost", "-c", "commit.gpgsign=false", "commit", "-m", "change")
}

// runtests runs the program, requires that it succeeds or fails, and returns its output.
func runtests(t *testing.T, does, arguments string, succeeds bool) string {
	t.Helper()
	command := exec.Command(os.Getenv("RUNTESTS"), strings.Fields(arguments)...)
	command.Env = append(os.Environ(), "DOES="+does, "FLAGS=-run=Nothing")
	out, err := command.CombinedOutput()
	require.Equal(t, succeeds, err == nil, "%s", out)
	return string(out)
}

func first(t *testing.T) slice.Row {
	ledger, err := slice.Read()
	require.NoError(t, err)
	return ledger[1]
}

func TestSlice_NotesOnlyARealPass(t *testing.T) {
	enterCheckout(t)
	for does, says := range map[string]string{
		"fail": "it is broken", "skip": "The test has skipped", "move": "no test has run", "exit": "last words",
		"only allowed": "no test has run", "child": "name it in TestFirst, too", "nothing": "has run no test",
	} {
		require.Contains(t, runtests(t, does, "slice 1", false), says)
		require.Empty(t, first(t).Commit, does)
	}
	require.NoError(t, os.WriteFile("new.txt", nil, 0o644))
	require.Contains(t, runtests(t, "", "slice 1", true), "not noted")
	require.Empty(t, first(t).Commit)

	commit(t, nil)
	require.Contains(t, runtests(t, "allowed", "slice 1", true), "this needs root")
	require.Equal(t, head(), first(t).Commit)
	times, err := os.ReadFile(timesFile("01-first"))
	require.NoError(t, err)
	require.Regexp(t, `TestFirst\tok\t.*\tgap 2 s\n`, string(times))
	require.NotContains(t, string(times), "TestSecond")

	runtests(t, "fail", "slice 1", false)
	require.Empty(t, first(t).Commit, "a failure on the same commit takes the pass back")
}

func TestCore_FailsForASlowTestWithoutASlice(t *testing.T) {
	enterCheckout(t)
	require.Contains(t, runtests(t, "unknown", "slice 0", false), `has no slice "third"`)
	require.Contains(t, runtests(t, "gate", "slice 0", false), "put a slow test into a slice")
	commit(t, map[string]string{slice.File: slice.Ledger{
		{Name: slice.Core, Target: "test"}, {Number: 1, Name: "first", Arguments: "./other"},
		{Number: 2, Name: "second", Arguments: "-run=Other ./app"},
	}.Render()})
	require.Regexp(t, `(?s)no slice "first".*no slice "second"`, runtests(t, "", "slice 0", false))
}

func TestTarget_RunsItsSlicesOrWhatAPatternSelects(t *testing.T) {
	enterCheckout(t)
	require.Contains(t, runtests(t, "fail", "target test-slow", false), "it is broken")
	runtests(t, "fail", "target test-slow -run Second", true)
	require.Contains(t, runtests(t, "", "target test-slow -run Misspelt", false), "no test has run")
	require.Empty(t, first(t).Commit)
}

func TestAll_RunsWhatHasNotPassedOnThisCommit(t *testing.T) {
	enterCheckout(t)
	require.Contains(t, runtests(t, "fail", "all", false), "Passed: slice 2")
	commit(t, nil) // only the passes
	out := runtests(t, "", "all", true)
	require.Equal(t, 1, strings.Count(out, "Passed: "), out)
	require.Contains(t, out, "Passed: slice 1")

	row := first(t)
	row.Skips = ""
	require.NoError(t, note(row))
	require.Contains(t, runtests(t, "", "all", false), "commit your changes")
	commit(t, nil)
	require.Equal(t, 3, strings.Count(runtests(t, "", "all", true), "Passed: "))
}

func TestNext_RunsASliceOnlyIfItFits(t *testing.T) {
	enterCheckout(t)
	out := runtests(t, "fail", "next 48m 75m", true)
	require.Contains(t, out, "Left out: slice 1 (first) would take 36 min here, and 27 are left.")
	require.Contains(t, out, "Left out: slice 2 (second) has never passed")
	require.Contains(t, runtests(t, "fail", "next 40m 75m", false), "it is broken")

	t.Setenv("DOES", "hang")
	require.NoError(t, runWithin(t.Context(), first(t), time.Second))
	require.Empty(t, first(t).Commit)
}

// The interrupt can end a test before it reaches the program that writes the results.
func TestRunWithin_CountsOnlyFailuresBeforeTheLimit(t *testing.T) {
	enterCheckout(t)
	expireAfter := func(does, result string) error {
		t.Setenv("DOES", does)
		require.NoError(t, os.RemoveAll(results))
		ctx, expire := context.WithCancelCause(t.Context())
		row, ended := first(t), make(chan error, 1)
		go func() { ended <- runWithin(ctx, row, time.Hour) }()
		require.Eventually(t, func() bool { return hasResult(row, result) }, 5*time.Minute, 50*time.Millisecond)
		expire(context.DeadlineExceeded)
		return <-ended
	}
	require.Error(t, expireAfter("fail and hang", failed))
	require.NoError(t, expireAfter("fail at the interrupt", passed))
}

func TestLongestWaiting_TakesTurnsAmongTheOldest(t *testing.T) {
	var rows []slice.Row
	for i, date := range []string{"2026-03-09", "2026-03-02", "2026-02-01", "2026-03-02", "2026-03-02", "2026-04-01"} {
		rows = append(rows, slice.Row{Number: i, Date: date})
	}
	chosen := map[int]bool{}
	for commit := range 30 {
		chosen[longestWaiting(rows, fmt.Sprint(commit))[0].Number] = true
	}
	require.Equal(t, map[int]bool{1: true, 2: true, 3: true, 4: true}, chosen)
}

func TestSuitesOf_RunsNoSliceTwice(t *testing.T) {
	ledger := slice.Ledger{
		{Number: 1, Arguments: "./a"}, {Number: 2, Arguments: "./a"}, {Number: 12, Arguments: "-parallel=8 ./a"},
	}
	suites := suitesOf(ledger)
	require.Len(t, suites, 2)
	require.Equal(t, []slice.Row(ledger[:2]), ledger.Select(suites[0].choice))
	require.Equal(t, []slice.Row(ledger[2:]), ledger.Select(suites[1].choice))
}
