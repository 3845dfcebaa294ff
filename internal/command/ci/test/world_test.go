package test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/command/ci/pipeline"
)

// world is a repository with one workflow, and the result of its run.
type world struct {
	*repo
	secrets map[string]string
	onEvent func(ci.Event)
	result  ci.Result
}

// repository creates a repository with the files and the workflow.
func repository(t *testing.T, yaml string, files map[string]string) *world {
	t.Helper()
	w := &world{repo: newRepo(t), onEvent: func(ci.Event) {}}
	w.write(stages, yaml)
	for name, content := range files {
		w.write(name, content)
	}
	w.commit("")
	return w
}

func (w *world) run(t *testing.T, ctx context.Context) *world { //nolint:revive // t comes first in test helpers
	t.Helper()
	var err error
	o := pipeline.Options{Runner: "host", NoCache: true}
	o.Secrets = w.secrets
	w.result, err = w.pipeline.Run(ctx, o, w.plan(stages), w.onEvent)
	require.NoError(t, err)
	return w
}

func (w *world) job(t *testing.T, key string) ci.JobResult {
	t.Helper()
	return jobOf(t, w.result, key)
}

func (w *world) log(t *testing.T, key string) string {
	t.Helper()
	return w.repo.log(w.result, w.job(t, key))
}

func (w *world) passed(t *testing.T) *world {
	t.Helper()
	for _, job := range w.result.Jobs {
		if job.Conclusion.Failed() {
			t.Logf("%s: %s %s\n%s", job.Key, job.Conclusion, job.Reason, w.log(t, job.Key))
		}
	}
	require.Equal(t, ci.Success, w.result.Conclusion)
	return w
}

// steps returns the results of a job's steps as "name: outcome/conclusion".
func steps(job ci.JobResult) []string {
	var list []string
	for _, s := range job.Steps {
		list = append(list, s.Name+": "+string(s.Outcome)+"/"+string(s.Conclusion))
	}
	return list
}

// ci1 returns a workflow with one job and the given steps.
func ci1(steps string) string {
	indented := "      " + strings.ReplaceAll(strings.TrimSpace(steps), "\n", "\n      ")
	return "on: push\njobs:\n  job:\n    runs-on: ubuntu-latest\n    steps:\n" + indented + "\n"
}
