package view

import (
	"bytes"
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci"
)

var update = flag.Bool("update", false, "rewrite the golden files")

func golden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.MkdirAll("testdata", 0o755))
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), got)
}

var zero = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func at(seconds float64) time.Time { return zero.Add(time.Duration(seconds * float64(time.Second))) }

// story returns the events of a run with a cached job, a failed one, one that is skipped because of
// that, and one that is still running after half of the events.
func story() []ci.Event {
	plan := &ci.Plan{File: ".github/workflows/ci.yml", Name: "ci", Event: "push", Jobs: []ci.Job{
		{Key: "lint", Steps: []string{"Check out", "Lint"}},
		{Key: "unit (1.26)", Steps: []string{"Check out", "Test"}},
		{Key: "docs", Steps: []string{"Spell"}},
		{Key: "deploy", Needs: []string{"lint", "unit (1.26)"}, Steps: []string{"Ship"}},
	}}
	remark := ci.Annotation{
		Level:   "error",
		File:    "main.go",
		Line:    3,
		Column:  7,
		Message: "undefined: x\nmore",
		Step:    "Lint",
	}
	result := &ci.Result{
		Workflow: "ci", Started: at(0), Ended: at(70), Conclusion: ci.Failure,
		Jobs: []ci.JobResult{
			{
				Key:         "lint",
				Conclusion:  ci.Failure,
				Started:     at(1),
				Ended:       at(5),
				Steps:       make([]ci.StepResult, 2),
				Annotations: []ci.Annotation{remark},
			},
			{Key: "unit (1.26)", Conclusion: ci.Success, Started: at(1), Ended: at(70), Steps: make([]ci.StepResult, 2)},
			{Key: "docs", Conclusion: ci.Success, Cached: "20260101-000000", Started: at(-60), Ended: at(-58)},
			{Key: "deploy", Conclusion: ci.Skipped, Reason: "lint failed"},
		},
		NotReproduced: []ci.Notice{
			{File: ".github/workflows/ci.yml", Line: 4, What: "permissions", Why: "no token is used here"},
		},
	}
	return []ci.Event{
		{Time: at(0), Kind: ci.RunStarted, Plan: plan},
		{Time: at(0.1), Kind: ci.JobEnded, Job: "docs", Conclusion: ci.Success, Cached: "20260101-000000"},
		{Time: at(1), Kind: ci.JobStarted, Job: "lint"},
		{Time: at(1), Kind: ci.JobStarted, Job: "unit (1.26)"},
		{Time: at(1), Kind: ci.StepStarted, Job: "lint", Step: "Check out"},
		{Time: at(2), Kind: ci.StepEnded, Job: "lint", Step: "Check out", Conclusion: ci.Success},
		{Time: at(2), Kind: ci.StepStarted, Job: "lint", Step: "Lint"},
		{Time: at(2), Kind: ci.StepStarted, Job: "unit (1.26)", Step: "Check out"},
		{Time: at(4), Kind: ci.Line, Job: "lint", Step: "Lint", Text: "main.go:3:7: undefined: x"},
		{Time: at(4), Kind: ci.Annotated, Job: "lint", Step: "Lint", Annotation: &remark},
		{Time: at(5), Kind: ci.StepEnded, Job: "lint", Step: "Lint", Conclusion: ci.Failure},
		{Time: at(5), Kind: ci.JobEnded, Job: "lint", Conclusion: ci.Failure},
		{Time: at(5), Kind: ci.JobEnded, Job: "deploy", Conclusion: ci.Skipped, Text: "lint failed"},
		{Time: at(70), Kind: ci.JobEnded, Job: "unit (1.26)", Conclusion: ci.Success},
		{Time: at(70), Kind: ci.RunEnded, Conclusion: ci.Failure, Result: result},
	}
}

func show(style Style, events []ci.Event) (*View, *bytes.Buffer) {
	time.Local = time.UTC
	var out bytes.Buffer
	v := New(&out, style)
	v.now = func() time.Time { return at(9) }
	for _, e := range events {
		v.Handle(e)
	}
	return v, &out
}

func TestPlainLines(t *testing.T) {
	_, out := show(Style{Symbols: true}, story())
	golden(t, "plain.txt", out.String())
	_, out = show(Style{Verbose: true}, story())
	golden(t, "plain-verbose-ascii.txt", out.String())
}

func TestRemind_ReportsLongSteps(t *testing.T) {
	v, out := show(Style{}, story()[:11])
	out.Reset()
	v.now = func() time.Time { return at(61) }
	v.remind()
	require.Empty(t, out.String(), "younger than a minute")
	v.now = func() time.Time { return at(182) }
	v.remind()
	require.Equal(t, "03:07:07 RUN  running: unit (1.26) / Check out (3m0s)\n", out.String())
}

func TestTree(t *testing.T) {
	v, _ := show(Style{}, story()[:11])
	golden(t, "tree.txt", strings.Join(v.tree.lines(Style{Symbols: true, Width: 60}, at(9)), "\n")+"\n")
	golden(t, "tree-ascii.txt", strings.Join(v.tree.lines(Style{}, at(9)), "\n")+"\n")
}

func TestTreeFitsTheTerminal(t *testing.T) {
	v, _ := show(Style{}, story()[:11])
	for height := 4; height < 12; height++ {
		lines := v.tree.lines(Style{Width: 24, Height: height, Symbols: true}, at(9))
		require.LessOrEqual(t, len(lines), height-1)
		for _, line := range lines {
			require.LessOrEqual(t, len([]rune(line)), 24, line)
		}
	}
}

func TestTerminalIsLeftClean(t *testing.T) {
	_, out := show(Style{Terminal: true, Symbols: true}, story())
	require.NotContains(t, out.String(), "\x1b[3", "no colours unless asked for")
	require.True(t, strings.HasSuffix(out.String(), "\r\x1b[J"))
	up, down := strings.Count(out.String(), "A\r"), strings.Count(out.String(), "\x1b[J")
	require.Equal(t, down-1, up, "each drawing except the first replaces the previous one")
}

func TestColours(t *testing.T) {
	v, _ := show(Style{}, story())
	lines := strings.Join(v.tree.lines(Style{Colour: true, Symbols: true}, at(70)), "\n")
	require.Contains(t, lines, "\x1b[31m✗\x1b[0m")
	require.Contains(t, lines, "\x1b[32m≡\x1b[0m")
}

func TestSummary(t *testing.T) {
	v, _ := show(Style{Symbols: true, Quiet: true}, story())
	var out bytes.Buffer
	v.Summary(&out, *story()[14].Result)
	golden(t, "summary.txt", out.String())
	v, _ = show(Style{Quiet: true}, story())
	out.Reset()
	v.Summary(&out, *story()[14].Result)
	golden(t, "summary-ascii.txt", out.String())
}

func TestHandle_PrintsNothingIfQuiet(t *testing.T) {
	for _, terminal := range []bool{true, false} {
		_, out := show(Style{Quiet: true, Terminal: terminal}, story())
		require.Empty(t, out.String())
	}
}

func TestHandle_KeepsOnlyTheLastLinesOfAStep(t *testing.T) {
	v, _ := show(Style{Quiet: true}, story()[:9])
	for range 100 {
		v.Handle(ci.Event{Kind: ci.Line, Job: "lint", Step: "Lint", Text: "again"})
	}
	require.Len(t, v.tree.job("lint").step("Lint").log.Lines(true), lastLines)
}

func TestHandle_IgnoresUnknownJobs(t *testing.T) {
	for _, kind := range []ci.EventKind{ci.JobStarted, ci.StepStarted, ci.Line, ci.StepEnded, ci.JobEnded} {
		show(Style{Verbose: true}, []ci.Event{{Kind: ci.RunStarted, Plan: &ci.Plan{}}, {Kind: kind, Job: "ghost"}})
	}
}

func TestJSON_WritesOneEventPerLine(t *testing.T) {
	var out bytes.Buffer
	handle := JSON(&out)
	for _, e := range story() {
		handle(e)
	}
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	require.Len(t, lines, len(story()))
	for i, line := range lines {
		var e ci.Event
		require.NoError(t, json.Unmarshal([]byte(line), &e))
		require.Equal(t, story()[i], e)
	}
}

func TestPlan(t *testing.T) {
	var out bytes.Buffer
	plan := *story()[0].Plan
	plan.Jobs[3].Services, plan.Jobs[3].Timeout = []ci.Service{{Name: "postgres"}}, 90*time.Second
	Plan(&out, Style{}, plan, true)
	golden(t, "plan.txt", out.String())
}

func TestLive_StopsRedrawing(t *testing.T) {
	var out bytes.Buffer
	v := New(&out, Style{Terminal: true})
	stop := v.Live()
	v.Handle(story()[0])
	stop()
	stop()
	require.Equal(t, 0, v.drawn)
}
