package pipeline

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/command/ci/cache"
	"github.com/paws360/pawskind/internal/command/ci/report"
	"github.com/paws360/pawskind/internal/command/ci/runner"
	"github.com/paws360/pawskind/internal/command/ci/schedule"
	"github.com/paws360/pawskind/internal/command/ci/toolchain"
	"github.com/paws360/pawskind/internal/command/ci/tree"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/problem"
)

// Run runs a plan and saves the result, the logs and the report. It returns an error if nothing
// could run; results of jobs are in the Result.
func (p *Pipeline) Run(ctx context.Context, o Options, plan *ci.Plan, emit ci.EventHandler) (ci.Result, error) {
	if err := o.Refuse(plan.NotReproduced); err != nil {
		return ci.Result{}, err
	}
	done, err := p.lockGroup(ctx, plan, func(text string) { emit(ci.Event{Time: time.Now(), Kind: ci.Line, Text: text}) })
	if err != nil {
		return ci.Result{}, err
	}
	defer done()
	if _, err := p.Store.Prune(); err != nil {
		return ci.Result{}, err
	}
	so := schedule.Options{Settings: o.Settings, Mask: p.Mask(), CacheDir: filepath.Join(p.State, "actions-cache")}
	if so.Folder, err = p.Store.Begin(plan.File); err != nil {
		return ci.Result{}, err
	}
	so.Commit, _ = tree.Git(ctx, p.Repo, "rev-parse", "--verify", "--quiet", "HEAD") // fails before the first commit
	changes, _ := tree.Git(ctx, p.Repo, "status", "--porcelain")
	so.Dirty = changes != ""
	if !o.NoCache {
		if so.Cache, err = cache.Open(ctx, p.Repo, filepath.Join(p.State, "cache"), p.facts(ctx, o, plan)); err != nil {
			return ci.Result{}, err
		}
		defer func() { _ = so.Cache.Close() }() // the next run tries again
	}
	r, err := runner.New(runner.Options{
		Repo: p.Repo, State: p.State, Runner: o.Runner, Engine: o.Engine, Image: o.Image, RunID: so.Folder.ID,
		Access: o.Access,
	})
	if err != nil {
		return ci.Result{}, err
	}
	defer func() { _ = r.Close() }()
	so.Runner = r
	result, err := schedule.Run(ctx, so, plan, func(e ci.Event) {
		if e.Kind == ci.PlanChanged {
			plan = e.Plan
		}
		emit(e)
	})
	if err == nil {
		err = report.Save(so.Folder.Report(), so.Mask, result, plan)
	}
	return result, cmp.Or(err, o.Refuse(result.NotReproduced)) // the run can add notices
}

// Refuse returns the notices as an error if the options are strict.
func (o Options) Refuse(notices []ci.Notice) error {
	if !o.Strict || len(notices) == 0 {
		return nil
	}
	var several problem.List
	for _, n := range notices {
		const message = "%s:%d: %s is not supported locally: %s"
		several = append(several, problem.New(problem.NotReproduced, message, n.File, n.Line, n.What, n.Why))
	}
	return several
}

// facts returns the inputs of results besides the repository and the plan.
func (p *Pipeline) facts(ctx context.Context, o Options, plan *ci.Plan) cache.Facts {
	env := runner.InheritedEnv()
	trigger, _ := json.Marshal([]any{o.Trigger.Inputs, o.Trigger.Variables, o.Trigger.Payload}) // read from JSON
	f := cache.Facts{
		Plan:         plan,
		Version:      p.Version,
		Runner:       o.Runner,
		DefaultImage: cmp.Or(o.Image, runner.DefaultImage),
		Services:     o.ServicesFrom,
		Servers:      o.Servers,
		Event:        map[string]string{"trigger": string(trigger)},
		Env:          env,
		Secrets:      o.Secrets,
		Image:        imageIDs(ctx, o.Engine),
		Search:       env["PATH"],
		Home:         os.Getenv("HOME"),
	}
	// The cache compares the programs on the PATH, not its text.
	delete(env, "PATH")
	for _, tool := range toolchain.Names() {
		for _, i := range toolchain.Find(tool, os.Environ()) {
			f.Installed = append(f.Installed, tool+" "+i.Version+" "+i.Home)
		}
	}
	return f
}

// imageIDs returns a function that queries the container engine once for each image name. Without an
// engine there are no local images.
func imageIDs(ctx context.Context, provider string) func(context.Context, string) string {
	detect := sync.OnceValue(func() *engine.Engine {
		limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
		defer cancel()
		found, _ := engine.Detect(limited, provider)
		return found
	})
	var mu sync.Mutex
	ids := map[string]string{}
	return func(ctx context.Context, name string) string {
		mu.Lock()
		defer mu.Unlock()
		found := detect()
		if id, known := ids[name]; known || found == nil {
			return id
		}
		out, err := found.Output(ctx, "image", "inspect", "--format", "{{.Id}}", name)
		if err == nil { // otherwise, a job can still pull it
			ids[name] = strings.TrimSpace(string(out))
		}
		return ids[name]
	}
}
