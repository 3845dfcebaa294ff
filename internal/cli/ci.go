package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/term"

	"github.com/paws360/pawskind/internal/ci"
	"github.com/paws360/pawskind/internal/ci/artifacts"
	"github.com/paws360/pawskind/internal/ci/pipeline"
	"github.com/paws360/pawskind/internal/ci/schedule"
	"github.com/paws360/pawskind/internal/ci/view"
	"github.com/paws360/pawskind/internal/ci/workflow"
	"github.com/paws360/pawskind/internal/githook"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/project"
	"github.com/paws360/pawskind/internal/secrets"
)

// CIOptions control a run of a workflow.
type CIOptions struct {
	Workflow, Event string
	// EventPath is a file with the event's payload.
	EventPath  string
	Inputs     map[string]string
	Jobs, From []string
	// Alone takes the results of the jobs' dependencies from an earlier run.
	Alone, NoCache, Strict bool
	List, DryRun, Watch    bool
	// Runner is host or container. Services is environment or container.
	Runner, Services string
	// Image is the image of jobs that name no container, if Runner is container.
	Image    string
	Parallel int
}

// CI runs a workflow of the repository on this machine.
func (a *App) CI(ctx context.Context, o CIOptions) error {
	if err := o.check(a.Format); err != nil {
		return err
	}
	githook.UnsetVariables()
	p, err := a.pipeline(ctx)
	if err != nil {
		return err
	}
	file, err := p.Workflow(o.Workflow)
	if err != nil {
		return err
	}
	if o.List || o.DryRun {
		return a.showPlan(p, file, o)
	}
	if o.Watch {
		return a.watch(ctx, p, file, o)
	}
	return a.runPlan(ctx, p, file, o)
}

func (o CIOptions) check(format string) error {
	for _, flag := range []struct {
		name, value string
		known       []string
	}{
		{"runner", o.Runner, []string{"host", "container"}},
		{"services", o.Services, []string{"environment", "container"}},
	} {
		if !slices.Contains(flag.known, flag.value) {
			return problem.New(
				problem.Usage,
				"--%s is %q and must be %s",
				flag.name,
				flag.value,
				strings.Join(flag.known, " or "),
			)
		}
	}
	switch {
	case o.Alone && len(o.Jobs) == 0:
		return problem.New(problem.Usage, "--alone needs --job")
	case o.Parallel < 0:
		return problem.New(problem.Usage, "--parallel must not be negative")
	case format == YAML && !o.List && !o.DryRun:
		return problem.New(problem.Usage, "ci has no YAML output").Do("Use -o json: one event a line")
	}
	return nil
}

// pipeline returns the pipeline of the repository that contains the project.
func (a *App) pipeline(ctx context.Context) (*pipeline.Pipeline, error) {
	repo, err := githook.Repository(ctx, a.Config.Root)
	if err != nil {
		return nil, err
	}
	store, err := a.store()
	if err != nil {
		return nil, err
	}
	if err := a.Config.Prepare(); err != nil { // git must ignore the folder, or each run would count as a change
		return nil, err
	}
	return &pipeline.Pipeline{
		Repo:    repo,
		Store:   store,
		State:   filepath.Join(a.Config.Local(), "ci"),
		Version: a.Version,
		Outputs: a.outputs(),
	}, nil
}

// outputs returns the regular files that this program's output is redirected to.
func (a *App) outputs() (files []os.FileInfo) {
	for _, w := range []io.Writer{a.Out, a.Err} {
		if file, is := w.(*os.File); is {
			if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
				files = append(files, info)
			}
		}
	}
	return files
}

// trigger returns what starts the workflow, and what GitHub knows about the repository.
func (a *App) trigger(o CIOptions) (workflow.Options, error) {
	payload, err := workflow.Payload(o.EventPath)
	return workflow.Options{
		Event: o.Event, Inputs: o.Inputs, Payload: payload, Labels: a.Config.CI.Labels, Variables: a.Config.CI.Variables,
	}, err
}

func (a *App) showPlan(p *pipeline.Pipeline, file string, o CIOptions) error {
	trigger, err := a.trigger(o)
	if err != nil {
		return err
	}
	trigger.Listing = true
	plan, err := workflow.Read(p.Repo, file, trigger)
	if err != nil {
		return err
	}
	chosen, err := schedule.Selected(plan, o.selection())
	if err != nil {
		return err
	}
	if err := a.Show(chosen, func(out io.Writer) { view.Plan(out, a.ciStyle(), *chosen, o.DryRun) }); err != nil {
		return err
	}
	if o.Strict {
		return pipeline.Strict(plan.NotReproduced)
	}
	return nil
}

func (o CIOptions) selection() schedule.Selection {
	return schedule.Selection{Jobs: o.Jobs, Alone: o.Alone, From: o.From}
}

func (a *App) runPlan(ctx context.Context, p *pipeline.Pipeline, file string, o CIOptions) error {
	trigger, err := a.trigger(o)
	if err != nil {
		return err
	}
	plan, err := workflow.Read(p.Repo, file, trigger)
	if err != nil {
		return err
	}
	values, err := secrets.Read(a.Config.SecretsFile())
	if err != nil {
		return err
	}
	abort, done := secondInterrupt(ctx)
	defer done()
	options := pipeline.Options{
		Trigger: trigger, Abort: abort, Selection: o.selection(), NoCache: o.NoCache, Strict: o.Strict,
		Runner: o.Runner, ServicesFrom: o.Services, Parallel: o.Parallel, Secrets: values,
		Services: a.ciServices(o.Services), Servers: databaseSettings(a.Config),
		Engine: a.Config.Provider, Image: o.Image,
	}
	if a.Format == JSON {
		result, err := p.Run(ctx, options, plan, view.JSON(a.Out))
		return ciVerdict(ctx, result, err)
	}
	v := view.New(a.Err, a.ciStyle())
	stop := v.Live()
	result, err := p.Run(ctx, options, plan, v.Handle)
	stop()
	if result.ID != "" {
		v.Summary(a.Out, result)
		report := filepath.Join(result.Folder, artifacts.ReportFile)
		_, _ = fmt.Fprintf(a.Out, "\nRun %s: %s\n", result.ID, project.Relative(report))
	}
	return ciVerdict(ctx, result, err)
}

// secondInterrupt returns a channel that is closed by the next Ctrl-C after the context has ended. It ends the steps
// that clean up.
func secondInterrupt(ctx context.Context) (<-chan struct{}, func()) {
	again, ended := make(chan struct{}), make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		signals := make(chan os.Signal, 1)
		signal.Notify(signals, os.Interrupt)
		defer signal.Stop(signals)
		select {
		case <-signals:
			close(again)
		case <-ended:
		}
	})
	return again, func() { stop(); close(ended) }
}

// ciVerdict returns an error unless the run passed or had nothing to do.
func ciVerdict(ctx context.Context, r ci.Result, err error) error {
	switch {
	case err != nil:
		return err
	case ctx.Err() != nil:
		return problem.New(problem.Interrupted, "interrupted: the run was stopped")
	case r.Conclusion == ci.Incomplete:
		return incomplete(r)
	case !r.Conclusion.Failed():
		return nil
	}
	var failed []string
	for _, j := range r.Jobs {
		if j.Conclusion.Failed() && !j.ContinueOnError {
			failed = append(failed, j.Key)
		}
	}
	return problem.New(problem.RunFailed, "run %s of %s: %s (%s)", r.ID, r.File, r.Conclusion, strings.Join(failed, ", "))
}

// incomplete returns the error for a run that passed without some of its jobs.
func incomplete(r ci.Result) error {
	var missing []string
	for _, j := range r.Jobs {
		if j.NotHere {
			missing = append(missing, j.Key)
		}
	}
	const message = "this machine cannot run %s; no other job failed"
	return problem.New(problem.RunsOnUnknown, message, strings.Join(missing, ", ")).
		Do("See the reason of each job. " +
			"Only for a label of another machine, set ci.labels in pawskind.yaml: LABEL: elsewhere")
}

// watchInterval is how often watch checks the files for changes.
const watchInterval = 700 * time.Millisecond

// watch runs the workflow after each change until it is interrupted. It also notices changes during
// a run. The cache skips jobs that a change does not affect.
func (a *App) watch(ctx context.Context, p *pipeline.Pipeline, file string, o CIOptions) error {
	for {
		before, err := p.Fingerprint(ctx)
		if err != nil {
			return err
		}
		if err := a.runPlan(ctx, p, file, o); ctx.Err() != nil {
			return err
		} else if err != nil {
			a.Fail(err)
		}
		a.Note("%s waiting for a change; Ctrl-C to stop", a.Symbol("…", "..."))
		if err := p.Changed(ctx, before, watchInterval); err != nil {
			if ctx.Err() != nil {
				return problem.New(problem.Interrupted, "interrupted")
			}
			return err
		}
	}
}

func (a *App) ciStyle() view.Style {
	s := view.Style{
		Terminal: a.Redraws,
		Symbols:  a.Symbols,
		Colour:   a.Colour,
		Quiet:    a.Quiet,
		Verbose:  a.Verbose,
		Width:    a.Width,
	}
	if file, is := a.Err.(*os.File); is {
		if _, height, err := term.GetSize(int(file.Fd())); err == nil {
			s.Height = height
		}
	}
	return s
}

// CIWorkflows returns the repository's workflows for shell completion.
func (a *App) CIWorkflows() []string {
	p, err := a.pipeline(context.Background())
	if err != nil {
		return nil
	}
	var names []string
	for _, file := range workflow.Find(p.Repo) {
		names = append(names, artifacts.Workflow(file))
	}
	return names
}

// CIJobs returns the jobs of a workflow for shell completion.
func (a *App) CIJobs(name string) []string {
	p, err := a.pipeline(context.Background())
	if err != nil {
		return nil
	}
	file, err := p.Workflow(name)
	if err != nil {
		return nil
	}
	plan, err := workflow.Read(p.Repo, file, workflow.Options{Listing: true})
	if err != nil {
		return nil
	}
	var names []string
	for _, j := range plan.Jobs {
		if !slices.Contains(names, j.ID) {
			names = append(names, j.ID)
		}
		if j.Key != j.ID {
			names = append(names, j.Key)
		}
	}
	return names
}
