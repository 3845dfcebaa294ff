package test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci"
)

func TestBuiltIns_ReportEachInputThatTheyDoNotImplement(t *testing.T) {
	steps := []string{
		"checkout@v4, with: {", "setup-go@v5, with: {", "setup-node@v4, with: {", "setup-python@v5, with: {",
		"setup-java@v4, with: {distribution: temurin, java-version: 21, ", "cache@v4, with: {key: a, path: a, ",
		"cache/restore@v4, with: {key: a, path: a, ", "cache/save@v4, with: {key: a, path: a, ",
		"upload-artifact@v4, with: {path: a, ", "download-artifact@v4, with: {",
	}
	var text string
	for _, step := range steps {
		text += "- {continue-on-error: true, uses: actions/" + step + "unheard-of: 1}}\n"
	}
	w := repository(t, ci1(text+"- uses: actions/checkout@v44"), nil).run(t, t.Context())
	count := map[string]int{}
	for _, n := range w.result.NotReproduced {
		count[n.What]++
	}
	require.Equal(t, len(steps), count["unheard-of"])
	require.Equal(t, 1, count["actions/checkout@v44"])
}

func TestBuiltIns_RefuseWhatTheRealActionsRefuse(t *testing.T) {
	for step, want := range map[string]string{
		"upload-artifact@v4, with: {path: logs}":                                  "must not contain",
		"upload-artifact@v4, with: {name: a}":                                     "needs the input path",
		"upload-artifact@v4, with: {path: logs/../web}":                           "GitHub refuses a pattern",
		"upload-artifact@v4, with: {path: web/./*.json}":                          "GitHub refuses a pattern",
		"setup-node@v4, with: {cache: npm, cache-dependency-path: logs/../web/*}": "GitHub refuses a pattern",
		`cache@v4, with: {path: a, key: "a,b"}`:                                   "no comma",
		"cache@v4, with: {path: a, key: " + strings.Repeat("a", 513) + "}":        "at most 512",
		"setup-node@v4, with: {cache: npm}":                                       "needs a lock file",
		"setup-python@v5, with: {python-version: 3.10}":                           "write '3.10' in quotes",
		"setup-java@v4, with: {java-version: 21}":                                 "needs the input distribution",
	} {
		w := repository(t, ci1("- run: mkdir logs web; touch logs/12:30.log web/package-lock.json\n- {uses: actions/"+
			step+"}"), nil).run(t, t.Context())
		require.Equal(t, ci.Failure, w.result.Conclusion, step)
		require.Contains(t, w.log(t, "job"), want)
	}
}

func TestPlan_LeavesOutJobsThatNeverStartOnGitHub(t *testing.T) {
	for job, want := range map[string]string{
		"runs-on: ubuntu-lastest, steps: [{run: a}]":                          "which GitHub does not have",
		"runs-on: ubuntu-20.04, steps: [{run: a}]":                            "which GitHub does not have",
		"runs-on: ubuntu-latest, concurrency: Deploy, steps: [{run: a}]":      "its own workflow holds the group",
		"runs-on: ubuntu-latest, steps: [{uses: actions/upload-artifact@v3}]": "GitHub has retired",
	} {
		w := repository(t, "on: push\nconcurrency: deploy\njobs: {a: {"+job+"}}", nil)
		require.Contains(t, w.plan(stages).Jobs[0].NotHere, want)
	}
}

// Source: actions/toolkit, fixupPattern of its package glob; actions/cache, saveImpl.
func TestPatterns_WithDotsWorkAsOnGitHub(t *testing.T) {
	w := repository(t, ci1(`
- run: mkdir web; touch web/a..b
- {uses: actions/upload-artifact@v4, with: {path: ./web/a..b, if-no-files-found: error}}
- {uses: actions/cache/save@v4, with: {path: web/../web, key: a}}
- {uses: actions/cache/restore@v4, id: again, with: {path: web/../web, key: a}}
- run: test -z "${{ steps.again.outputs.cache-hit }}"`), nil).run(t, t.Context())
	w.passed(t)
	require.Contains(t, w.log(t, "job"), "nothing was cached")

	w = repository(t, ci1("- run: echo ${{ hashFiles('web/../a') }}"), nil).run(t, t.Context())
	require.Equal(t, ci.Failure, w.result.Conclusion)
}

// Source: rhysd/actionlint#538. In a called workflow, github.workflow is the name of the caller.
func TestPlan_LeavesOutCallsThatNeedAGroupOfTheirCallers(t *testing.T) {
	const same, other = "concurrency: 'g-${{ github.workflow }}'", "concurrency: other"
	for _, c := range []struct{ workflow, job, called, calledJob, want string }{
		{workflow: same, called: same, want: "called.yml:2: GitHub cancels a: its caller holds the same group g-"},
		{job: same, called: same, want: "its caller holds the same group"},
		{job: same, calledJob: same, want: "GitHub cancels a / b"},
		{called: same, calledJob: same, want: "GitHub cancels a / b"},
		{workflow: same, called: other},
		{job: other, calledJob: same},
	} {
		caller := "on: push\n" + c.workflow + "\njobs: {a: {uses: ./.github/workflows/called.yml, " + c.job + "}}"
		called := "on: workflow_call\n" + c.called + "\njobs: {b: {runs-on: ubuntu-latest, steps: [{run: a}], " +
			c.calledJob + "}}"
		w := repository(t, caller, map[string]string{".github/workflows/called.yml": called})
		reason := w.plan(stages).Jobs[0].NotHere
		require.Contains(t, reason, c.want)
		require.Equal(t, c.want == "", reason == "", c)
	}
}

func TestCheckout_EmptiesItsFolder(t *testing.T) {
	repository(t, ci1(`
- run: mkdir early; touch early/a .b
- {uses: actions/checkout@v4, with: {clean: false}}
- run: test ! -e early && test ! -e .b && touch built
- {uses: actions/checkout@v4, with: {clean: false}}
- run: test -e built
- uses: actions/checkout@v4
- run: test ! -e built`), nil).run(t, t.Context()).passed(t)
}

func TestCheckout_HasOnlyTheConesOfASparseOne(t *testing.T) {
	repository(t, ci1(`
- {uses: actions/checkout@v4, with: {sparse-checkout: apps/web}}
- run: test "$(find * -type f | sort | xargs)" = "apps/list apps/web/src/a top"`), map[string]string{
		"top": "", "apps/list": "", "apps/web/src/a": "", "apps/website/a": "", "api/a": "",
	}).run(t, t.Context()).passed(t)
}

func TestDownload_GivesASingleMatchAFolderUntilVersion4(t *testing.T) {
	repository(t, ci1(`
- run: touch a
- {uses: actions/upload-artifact@v4, with: {name: part-1, path: a}}
- {uses: actions/download-artifact@v4, with: {pattern: part-*, path: old}}
- {uses: actions/download-artifact@v5, with: {pattern: part-*, path: new}}
- run: test -f old/part-1/a && test -f new/a`), nil).run(t, t.Context()).passed(t)
}
