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

	"github.com/paws360/pawskind/internal/ci"
	"github.com/paws360/pawskind/internal/ci/artifacts"
	"github.com/paws360/pawskind/internal/ci/cache"
	"github.com/paws360/pawskind/internal/ci/runner"
	"github.com/paws360/pawskind/internal/ci/schedule"
	"github.com/paws360/pawskind/internal/ci/toolchain"
	"github.com/paws360/pawskind/internal/local/engine"
)

// schedule runs a plan with a runner and a cache.
func (p *Pipeline) schedule(
	ctx context.Context, o Options, plan *ci.Plan, folder *artifacts.Run, emit ci.EventHandler,
) (ci.Result, error) {
	so := schedule.Options{
		Services: o.Services, Folder: folder, Secrets: o.Secrets, CacheDir: filepath.Join(p.State, "actions-cache"),
		Parallel: o.Parallel, Selection: o.Selection, Abort: o.Abort,
	}
	so.Commit, so.Dirty = gitState(ctx, p.Repo)
	if !o.NoCache {
		c, err := cache.Open(ctx, p.Repo, filepath.Join(p.State, "cache"), p.facts(ctx, o, plan))
		if err != nil {
			return ci.Result{}, err
		}
		defer func() { _ = c.Close() }() // the next run tries again
		so.Cache = c
	}
	r, err := runner.New(runner.Options{
		Repo: p.Repo, State: p.State, Runner: o.Runner, Engine: o.Engine, Image: o.Image, RunID: folder.ID,
	})
	if err != nil {
		return ci.Result{}, err
	}
	defer func() { _ = r.Close() }()
	so.Runner = r
	return schedule.Run(ctx, so, plan, emit)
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
