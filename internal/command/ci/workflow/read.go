// Package workflow reads a workflow file into a plan: its legs, their dependencies, and what is not
// reproduced locally.
//
// A job can declare the files that it reads as globs in its environment or that of the workflow,
// separated by spaces or newlines:
//
//	env:
//	  PAWSKIND_CI_PATHS: "**/*.go go.mod go.sum"
package workflow

import (
	"os"
	"path/filepath"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/command/ci/expression"
	"github.com/paws360/pawskind/internal/problem"
)

// PathsVariable is the variable with which a job declares the files that it reads.
const PathsVariable = "PAWSKIND_CI_PATHS"

// Options are what a plan depends on besides the repository.
type Options struct {
	// Event is the event that triggers the workflow. The default is the first of push, pull_request and
	// workflow_dispatch that it runs on.
	Event  string
	Inputs map[string]string
	// Listing means that the plan will not run: required inputs can be missing.
	Listing bool
	// Payload has parts of the event's payload. The rest describes the repository's current state.
	Payload map[string]any
	// Labels says for labels of runs-on whether this machine has them: Here or Elsewhere.
	Labels map[string]string
	// Variables are the values of the context vars.
	Variables map[string]string
}

// Values of Options.Labels.
const (
	Here      = "here"
	Elsewhere = "elsewhere"
)

// Leg has the data of a leg for package runner. Nodes are evaluated during the run and can be nil.
type Leg struct {
	// File is the workflow that contains the job.
	File string
	ID   string
	// Group identifies the job in the plan: its id, after those of its callers.
	Group string
	If    string
	// Matrix, Strategy, Inputs, Github and Vars are the contexts of these names. They must not be modified.
	Matrix, Strategy, Inputs, Github, Vars map[string]any
	// Needs maps the ids of the jobs that this one needs to their groups.
	Needs map[string]string
	// Env has the variables of the workflow and those of the job.
	Env                          []*yaml.Node
	Outputs, Container, Services *yaml.Node
	Steps                        []Step
	// Caller is the leg that called this one's workflow, or nil.
	Caller *Leg
	// Call is set for the legs that are Callers.
	Call *Call
	// CancelTimeout is how many minutes the steps have after a cancellation. It is a text with expressions, or empty.
	CancelTimeout string
	file          *file
}

// Expand returns the legs of a job whose definition depends on results of other jobs. The Env has these results.
func (l *Leg) Expand(env *expression.Env) (*ci.Plan, error) {
	return limited(l.File, func(b *budget.Budget) (plan *ci.Plan, err error) {
		f := *l.file
		f.budget, f.plan = b, &ci.Plan{}
		f.known = map[string]any{"needs": env.Contexts["needs"], "inputs": env.Contexts["inputs"]}
		f.plan.Jobs, err = f.expand(l.ID)
		return f.plan, err
	})
}

// Steps for a leg, and for a workflow that a leg calls.
const (
	legSteps  = 100
	callSteps = 500
)

// limited calls a reader of a workflow with a budget.
func limited(name string, read func(*budget.Budget) (*ci.Plan, error)) (*ci.Plan, error) {
	plan, err := budget.Run(name, read)
	return plan, budget.Explain(problem.WorkflowInvalid, err)
}

// Find returns the paths of the repository's workflow files, relative to its root.
func Find(repo string) []string {
	const folder = ".github/workflows/"
	var files []string
	all, _ := os.ReadDir(filepath.Join(repo, folder)) // a repository without it has no workflows
	for _, entry := range all {
		info, err := os.Stat(filepath.Join(repo, folder, entry.Name()))
		if ext := filepath.Ext(entry.Name()); err == nil && info.Mode().IsRegular() && (ext == ".yml" || ext == ".yaml") {
			files = append(files, folder+entry.Name())
		}
	}
	return files
}

// Read returns the plan of a workflow.
func Read(repo, name string, o Options) (*ci.Plan, error) {
	name = filepath.ToSlash(name)
	return limited(name, func(b *budget.Budget) (*ci.Plan, error) { return read(b, repo, name, o) })
}

func read(b *budget.Budget, repo, name string, o Options) (*ci.Plan, error) {
	source, err := load(repo, name)
	if err != nil {
		return nil, err
	}
	if o.Event, err = resolveEvent(source, o.Event); err != nil {
		return nil, err
	}
	inputs, err := dispatchInputs(source, o)
	if err != nil {
		return nil, err
	}
	plan := &ci.Plan{File: name, Name: source.Name, Event: o.Event}
	f := &file{
		Source: source, repo: repo, options: o, plan: plan, github: github(repo, source, o, inputs),
		known: map[string]any{"needs": expression.Later, "inputs": inputs}, budget: b,
	}
	f.notice()
	whole := &builder{file: f, node: source.root, env: f.env()}
	plan.Concurrency, plan.CancelInProgress = whole.concurrency()
	if whole.err != nil && !isLater(whole.err) { // it depends on an input that is not given
		return nil, whole.err
	}
	f.held = []string{plan.Concurrency}
	plan.Jobs, err = f.read()
	return plan, err
}
