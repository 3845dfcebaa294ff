// Package pipeline runs workflows with the other packages of internal/ci: it finds the workflow,
// reads its plan, runs it and writes the report.
package pipeline

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/ci"
	"github.com/paws360/pawskind/internal/ci/artifacts"
	"github.com/paws360/pawskind/internal/ci/report"
	"github.com/paws360/pawskind/internal/ci/schedule"
	"github.com/paws360/pawskind/internal/ci/tree"
	"github.com/paws360/pawskind/internal/ci/workflow"
	"github.com/paws360/pawskind/internal/problem"
)

// Pipeline runs the workflows of one repository.
type Pipeline struct {
	// Repo is the absolute path of the repository's root.
	Repo string
	// Store contains the runs.
	Store *artifacts.Store
	// State is the folder for caches. Version is the version of pawskind.
	State, Version string
	// Outputs are files that this program writes during the run. Fingerprint ignores them.
	Outputs []os.FileInfo
}

// Options configure one run.
type Options struct {
	// Trigger is what the plan was read with.
	Trigger   workflow.Options
	Selection schedule.Selection
	// NoCache runs every job. Strict makes it an error if the workflow uses something that is not
	// reproduced locally.
	NoCache, Strict bool
	// Runner is where jobs run: host or container. ServicesFrom is where services run: environment
	// or container.
	Runner, ServicesFrom string
	// Servers describes the configuration of the environment's databases. Engine is docker, podman,
	// or auto for the one that works. Image is for jobs that name none, if Runner is container.
	Servers, Engine, Image string
	Parallel               int
	Secrets                map[string]string
	// Services starts the services of jobs. It can be nil if there are none.
	Services schedule.Services
	// Abort ends the steps that run after a cancellation. It can be nil.
	Abort <-chan struct{}
}

// Workflow finds a workflow by its path, file name or name. Without an argument it returns the only
// workflow, or the one called ci.
func (p *Pipeline) Workflow(name string) (string, error) {
	files := workflow.Find(p.Repo)
	if len(files) == 0 {
		return "", problem.New(problem.NoWorkflow, "%s has no workflows", p.Repo)
	}
	if found := choose(files, name, p.nameOf); found != "" {
		return found, nil
	}
	what := fmt.Sprintf("there is no workflow %q", name)
	if name == "" {
		what = "there are several workflows, and none is called ci"
	}
	return "", problem.New(problem.NoWorkflow, "%s", what).Do("Name one: %s", strings.Join(files, ", "))
}

func choose(files []string, name string, nameOf func(string) string) string {
	if name == "" {
		if len(files) == 1 {
			return files[0]
		}
		name = "ci"
	}
	name = filepath.ToSlash(name)
	for _, by := range []func(string) string{
		func(file string) string { return file },
		path.Base,
		artifacts.Workflow,
		nameOf,
	} {
		if i := slices.IndexFunc(files, func(file string) bool { return by(file) == name }); i >= 0 {
			return files[i]
		}
	}
	return ""
}

// nameOf returns the name in a workflow file. It does not parse the file, so that a broken one does
// not prevent others from being found.
func (p *Pipeline) nameOf(file string) string {
	content, _ := os.ReadFile(filepath.Join(p.Repo, file))
	for line := range strings.Lines(string(content)) {
		if name, found := strings.CutPrefix(line, "name:"); found {
			return strings.Trim(strings.TrimSpace(name), `"'`)
		}
	}
	return ""
}

// Run runs a plan and saves the result, the logs and the report. It returns an error if nothing
// could run; results of jobs are in the Result.
func (p *Pipeline) Run(ctx context.Context, o Options, plan *ci.Plan, emit ci.EventHandler) (ci.Result, error) {
	if o.Strict {
		if err := Strict(plan.NotReproduced); err != nil {
			return ci.Result{}, err
		}
	}
	done, err := p.lockGroup(ctx, plan, func(text string) { emit(ci.Event{Time: time.Now(), Kind: ci.Line, Text: text}) })
	if err != nil {
		return ci.Result{}, err
	}
	defer done()
	if _, err := p.Store.Prune(); err != nil {
		return ci.Result{}, err
	}
	folder, err := p.Store.Begin(plan.File)
	if err != nil {
		return ci.Result{}, err
	}
	result, err := p.schedule(ctx, o, plan, folder, func(e ci.Event) {
		if e.Kind == ci.PlanChanged {
			plan = e.Plan
		}
		emit(e)
	})
	if err != nil {
		return result, err
	}
	if err := writeReport(result, plan, folder); err != nil {
		return result, err
	}
	if o.Strict {
		return result, Strict(result.NotReproduced) // the run can add notices
	}
	return result, nil
}

// Strict returns the notices as an error, or nil if there are none.
func Strict(notices []ci.Notice) error {
	if len(notices) == 0 {
		return nil
	}
	var several problem.List
	for _, n := range notices {
		const message = "%s:%d: %s is not supported locally: %s"
		several = append(several, problem.New(problem.NotReproduced, message, n.File, n.Line, n.What, n.Why))
	}
	return several
}

func writeReport(result ci.Result, plan *ci.Plan, folder *artifacts.Run) error {
	var page bytes.Buffer
	err := report.Write(&page, result, plan, func(j ci.JobResult) []string { return excerpt(folder, j) })
	if err == nil {
		err = os.WriteFile(folder.Report(), page.Bytes(), 0o644)
	}
	if err != nil {
		return problem.New(problem.FileFailed, "cannot write %s", folder.Report()).Because(err)
	}
	return nil
}

// excerptLines is how many of the last lines of a job's log the report shows.
const excerptLines = 60

func excerpt(folder *artifacts.Run, j ci.JobResult) []string {
	file, err := os.Open(filepath.Join(folder.Folder, j.Log))
	if err != nil {
		return nil
	}
	defer func() { _ = file.Close() }()
	excerpt := ci.Excerpt{Last: excerptLines}
	for lines := bufio.NewReader(file); err == nil; {
		var line string
		if line, err = lines.ReadString('\n'); line != "" {
			excerpt.Add(strings.TrimSuffix(line, "\n"))
		}
	}
	return excerpt.Lines(j.Conclusion.Failed())
}

// gitState returns the current commit, and whether there are uncommitted changes.
func gitState(ctx context.Context, repo string) (commit string, dirty bool) {
	commit, _ = tree.Git(ctx, repo, "rev-parse", "--verify", "--quiet", "HEAD") // fails before the first commit
	changes, _ := tree.Git(ctx, repo, "status", "--porcelain")
	return commit, changes != ""
}
