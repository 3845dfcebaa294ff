// Package test runs workflows on this machine and checks their results: a corpus of small workflows
// that cover the features of real ones, the scenarios TC-018 to TC-020, and what needs more than a
// workflow and its expected result.
package test

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/command/ci/pipeline"
	"github.com/paws360/pawskind/internal/command/ci/schedule"
	"github.com/paws360/pawskind/internal/command/ci/workflow"
)

var update = flag.Bool("update", false, "rewrite the golden plans")

// expectation is the content of a case's expect.yml.
type expectation struct {
	Event   string            `json:"event"`
	Inputs  map[string]string `json:"inputs"`
	Secrets map[string]string `json:"secrets"`
	// Payload has parts of the event's payload. Labels are those of the project's settings.
	Payload map[string]any    `json:"payload"`
	Labels  map[string]string `json:"labels"`
	// Message is the message of the commit.
	Message string `json:"message"`
	// After has changes to files after the commit. null deletes a file.
	After map[string]*string `json:"after"`
	// Error is a pattern for the error of an invalid workflow.
	Error string `json:"error"`
	// PlanOnly skips the run, because it needs a container engine.
	PlanOnly bool `json:"planOnly"`
	// Names means that Jobs has the names of the jobs instead of their keys.
	Names      bool           `json:"names"`
	Conclusion ci.Conclusion  `json:"conclusion"`
	Jobs       map[string]leg `json:"jobs"`
	// NotReproduced are the keys that the plan must report as not reproduced.
	NotReproduced []string `json:"notReproduced"`
	// Apart are pairs of jobs that must not run at the same time.
	Apart [][]string `json:"apart"`
	// Untouched are files that must not appear in the developer's folder.
	Untouched []string `json:"untouched"`
}

// leg is the expected result of one leg.
type leg struct {
	Conclusion  ci.Conclusion            `json:"conclusion"`
	Reason      string                   `json:"reason"`
	Outputs     map[string]string        `json:"outputs"`
	Steps       map[string]ci.Conclusion `json:"steps"`
	Outcomes    map[string]ci.Conclusion `json:"outcomes"`
	Log         []string                 `json:"log"`
	NotInLog    []string                 `json:"notInLog"`
	Annotations []string                 `json:"annotations"`
	Artifacts   []string                 `json:"artifacts"`
	// After are jobs that must end before this one starts.
	After []string `json:"after"`
	// Says is part of the log, the reason or an annotation.
	Says string `json:"says"`
}

func TestMain(m *testing.M) {
	for _, name := range []string{"PAWSKIND_TEST_LEAK", "GITHUB_TOKEN"} {
		_ = os.Setenv(name, "it leaks") // the case environment-is-clean checks that jobs do not get it
	}
	os.Exit(m.Run())
}

func TestCorpus(t *testing.T) {
	cases, err := filepath.Glob("corpus/*/workflow.yml")
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(cases), 25)
	for _, file := range cases {
		folder := filepath.Dir(file)
		t.Run(filepath.Base(folder), func(t *testing.T) {
			t.Parallel()
			var want expectation
			content, err := os.ReadFile(filepath.Join(folder, "expect.yml"))
			require.NoError(t, err)
			require.NoError(t, yaml.UnmarshalStrict(content, &want))
			check(t, folder, want)
		})
	}
}

func check(t *testing.T, folder string, want expectation) {
	t.Helper()
	name := ".github/workflows/" + filepath.Base(folder) + ".yml"
	r := newRepo(t)
	if _, err := os.Stat(filepath.Join(folder, "files")); err == nil {
		require.NoError(t, os.CopyFS(r.folder, os.DirFS(filepath.Join(folder, "files"))))
	}
	content, err := os.ReadFile(filepath.Join(folder, "workflow.yml"))
	require.NoError(t, err)
	r.write(name, string(content))
	if filepath.Base(folder) == "tree" {
		require.NoError(t, os.Chmod(filepath.Join(r.folder, "run.sh"), 0o755))
	}
	r.commit(want.Message)
	for file, text := range want.After {
		if text == nil {
			require.NoError(t, os.Remove(filepath.Join(r.folder, file)))
			continue
		}
		r.write(file, *text+"\n")
	}
	event := want.Event
	if event == "" {
		event = "push"
	}
	trigger := workflow.Options{Event: event, Inputs: want.Inputs, Payload: want.Payload, Labels: want.Labels}
	plan, err := workflow.Read(r.folder, name, trigger)
	if want.Error != "" {
		require.Error(t, err)
		require.Regexp(t, regexp.MustCompile("(?i)"+want.Error), err.Error())
		return
	}
	require.NoError(t, err)
	golden(t, filepath.Join(folder, "plan.json"), plan)
	for _, word := range want.NotReproduced {
		require.True(
			t, slices.ContainsFunc(plan.NotReproduced, func(n ci.Notice) bool { return n.What == word && n.Line > 0 }), "%s: %v",
			word, plan.NotReproduced,
		)
	}
	if want.PlanOnly {
		return
	}
	result := r.run(plan, pipeline.Options{Trigger: trigger, Settings: schedule.Settings{Secrets: want.Secrets}})
	judge(t, r, result, want)
}

func golden(t *testing.T, file string, plan *ci.Plan) {
	t.Helper()
	got, err := json.MarshalIndent(plan, "", "  ")
	require.NoError(t, err)
	got = append(got, '\n')
	if *update {
		require.NoError(t, os.WriteFile(file, got, 0o644))
	}
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(content), string(got), "run: go test ./internal/command/ci/test -update")
}

func judge(t *testing.T, r *repo, result ci.Result, want expectation) {
	t.Helper()
	jobs := map[string]ci.JobResult{}
	for _, j := range result.Jobs {
		key := j.Key
		if want.Names {
			key = j.Name
		}
		jobs[key] = j
	}
	if want.Conclusion == "" {
		want.Conclusion = ci.Success
	}
	for key, leg := range want.Jobs {
		j, found := jobs[key]
		require.True(t, found, "there is no job %q in %v", key, result.Jobs)
		leg.judge(t, key, j, r.log(result, j))
		for _, before := range leg.After {
			require.False(t, jobs[before].Ended.After(j.Started), "%s starts before %s has ended", key, before)
		}
	}
	require.Equal(t, want.Conclusion, result.Conclusion)
	for _, pair := range want.Apart {
		a, b := jobs[pair[0]], jobs[pair[1]]
		require.True(t, !a.Ended.After(b.Started) || !b.Ended.After(a.Started), "%v ran at the same time", pair)
	}
	for _, file := range want.Untouched {
		require.NoFileExists(t, filepath.Join(r.folder, file))
	}
	require.FileExists(t, filepath.Join(result.Folder, "report.html"))
}

func (want leg) judge(t *testing.T, key string, j ci.JobResult, log string) {
	t.Helper()
	if want.Conclusion == "" {
		want.Conclusion = ci.Success
	}
	require.Equal(t, want.Conclusion, j.Conclusion, "%s: %s\n%s", key, j.Reason, log)
	require.Contains(t, j.Reason, want.Reason, key)
	for name, value := range want.Outputs {
		require.Equal(t, value, j.Outputs[name], "%s: output %s\n%s", key, name, log)
	}
	conclusions, outcomes := map[string]ci.Conclusion{}, map[string]ci.Conclusion{}
	for _, s := range j.Steps {
		conclusions[s.Name], outcomes[s.Name] = s.Conclusion, s.Outcome
	}
	for name, conclusion := range want.Steps {
		require.Equal(t, conclusion, conclusions[name], "%s: step %s of %v\n%s", key, name, conclusions, log)
	}
	for name, outcome := range want.Outcomes {
		require.Equal(t, outcome, outcomes[name], "%s: outcome of %s", key, name)
	}
	for _, text := range want.Log {
		require.Contains(t, log, text, key)
	}
	for _, text := range want.NotInLog {
		require.NotContains(t, log, text, key)
	}
	for _, name := range want.Artifacts {
		require.Contains(t, j.Artifacts, name, key)
	}
	var said []string
	for _, a := range j.Annotations {
		said = append(said, annotationText(a))
	}
	for _, text := range want.Annotations {
		require.Contains(t, said, text, key)
	}
	if want.Says != "" {
		require.Contains(t, strings.Join(append(said, j.Reason, log), "\n"), want.Says)
	}
}
