// Package compare lists the differences between a local run and one on GitHub.
package compare

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/command/ci"
)

// jobsPage is the response of `GET /repos/{owner}/{repo}/actions/runs/{id}/jobs`. The fields with
// camel-case names are those of `gh run view ID --json jobs`.
type jobsPage struct {
	Jobs []entry `json:"jobs"`
}

type entry struct {
	Name          string    `json:"name"`
	Conclusion    string    `json:"conclusion"`
	RunAttempt    int       `json:"run_attempt"`
	StartedAt     time.Time `json:"started_at"`
	CompletedAt   time.Time `json:"completed_at"`
	GHStartedAt   time.Time `json:"startedAt"`
	GHCompletedAt time.Time `json:"completedAt"`
	Steps         []entry   `json:"steps"`
}

// Read parses a downloaded run. It joins the pages that `gh api --paginate` writes to one file, and
// uses the last attempt of each job.
func Read(r io.Reader) (run ci.Result, err error) {
	decoder := json.NewDecoder(r)
	var entries []entry
	for {
		var page jobsPage
		err := decoder.Decode(&page)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return run, fmt.Errorf("parse the jobs of the remote run: %w", err)
		}
		entries = append(entries, page.Jobs...)
	}
	if len(entries) == 0 {
		return run, errors.New(
			`found no jobs; expected {"jobs": [...]}, the response of GET /repos/OWNER/REPO/actions/runs/ID/jobs`,
		)
	}
	for _, e := range lastAttempts(entries) {
		if e.Name == "" {
			return run, errors.New("found a job without a name")
		}
		s := e.step()
		job := ci.JobResult{Name: s.Name, Conclusion: s.Conclusion, Started: s.Started, Ended: s.Ended}
		for _, step := range e.Steps {
			job.Steps = append(job.Steps, step.step())
		}
		run.Jobs = append(run.Jobs, job)
		if !job.Started.IsZero() && job.Conclusion != ci.Skipped &&
			(run.Started.IsZero() || job.Started.Before(run.Started)) {
			run.Started = job.Started
		}
		if job.Ended.After(run.Ended) {
			run.Ended = job.Ended
		}
	}
	slices.SortStableFunc(run.Jobs, func(a, b ci.JobResult) int { return a.Started.Compare(b.Started) })
	return run, nil
}

func lastAttempts(entries []entry) []entry {
	last := map[string]int{}
	for _, e := range entries {
		last[e.Name] = max(last[e.Name], e.RunAttempt)
	}
	return slices.DeleteFunc(entries, func(e entry) bool { return e.RunAttempt < last[e.Name] })
}

func (e entry) step() ci.StepResult {
	return ci.StepResult{
		Name: e.Name, Conclusion: conclusions[strings.ToLower(e.Conclusion)],
		Started: cmp.Or(e.StartedAt, e.GHStartedAt), Ended: cmp.Or(e.CompletedAt, e.GHCompletedAt),
	}
}

// conclusions maps GitHub's conclusions to the four of package ci. A job with another one has not ended.
var conclusions = map[string]ci.Conclusion{
	"success": ci.Success, "neutral": ci.Success,
	"failure": ci.Failure, "timed_out": ci.Failure, "startup_failure": ci.Failure, "action_required": ci.Failure,
	"cancelled": ci.Cancelled, "stale": ci.Cancelled,
	"skipped": ci.Skipped,
}

// isRunnerStep reports whether the runner added the step, and not the workflow.
func isRunnerStep(step string) bool {
	return slices.Contains([]string{"Set up job", "Complete job", "Initialize containers", "Stop containers"}, step) ||
		strings.HasPrefix(step, "Post ") || strings.HasPrefix(step, "Pre ")
}
