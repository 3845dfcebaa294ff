package workflow

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/command/ci/expression"
	"github.com/paws360/pawskind/internal/host/confined"
)

// builder creates the legs of a job.
type builder struct {
	*file
	node *yaml.Node
	id   string
	env  *expression.Env
	// strategy is the value of that key.
	strategy map[string]any
	// defined and secrets are the same for all legs.
	defined string
	secrets []string
	// err is the first error of the job's values. The legs are incomplete then.
	err error
}

// base returns what a leg has, whatever other jobs return.
func (b *builder) base(c combination) ci.Job {
	b.budget.Steps(legSteps + len(items(child(b.node, "steps"))))
	if b.defined == "" {
		b.defined = b.budget.Text(b.definition())
		b.secrets = secretsIn(b.defined)
	}
	group := b.prefix + b.id
	job := ci.Job{
		Key: b.budget.Text(group + c.suffix()), ID: b.id, Group: group, Line: b.line(b.id), Matrix: c.values,
		Needs: b.needs(), FailFast: true, NotHere: b.unknown[b.id], Definition: b.defined, Steps: []string{},
	}
	leg := &Leg{
		File: b.File, ID: b.id, Group: group, If: value(b.node, "if"), Matrix: c.values, Github: b.github,
		Vars: expression.Object(b.options.Variables), Needs: map[string]string{}, file: b.file,
		Env:     []*yaml.Node{child(b.root, "env"), child(b.node, "env")},
		Outputs: child(b.node, "outputs"), Container: child(b.node, "container"), Services: child(b.node, "services"),
		CancelTimeout: value(b.node, "cancel-timeout-minutes"),
	}
	leg.Inputs, _ = b.known["inputs"].(map[string]any)
	if b.caller != nil {
		job.Line, leg.Caller = b.caller.Line, b.caller.Work.(*Leg)
	}
	for _, id := range words(child(b.node, "needs")) {
		leg.Needs[id] = b.prefix + id
	}
	job.Name, job.Work = b.name(c, job.Key), leg
	job.Secrets = slices.Clone(b.secrets)
	return job
}

// leg returns the leg for one of the combinations of matrix values.
func (b *builder) leg(c combination, index, total int) ci.Job {
	b.env = b.file.env().With(map[string]any{"matrix": c.values})
	job := b.base(c)
	leg := job.Work.(*Leg)
	b.bounds(&job)
	leg.Strategy = map[string]any{
		"fail-fast": job.FailFast, "max-parallel": float64(cmp.Or(job.MaxParallel, total)),
		"job-index": float64(index), "job-total": float64(total),
	}
	b.env.Contexts["strategy"] = leg.Strategy
	b.machine(&job)
	b.containers(&job)
	paths := cmp.Or(child(b.node, "env", PathsVariable), child(b.root, "env", PathsVariable))
	job.Paths = strings.Fields(b.text(paths, PathsVariable))
	b.steps(&job)
	job.Tools = b.tools(leg.Steps)
	if index == 0 && b.err == nil {
		b.noticeJob()
	}
	if environment := child(b.node, "environment"); environment != nil {
		job.NoCache = "it deploys to " + b.show(cmp.Or(environment.Value, value(environment, "name")))
	}
	return job
}

// setting returns the value of a key of the job.
func (b *builder) setting(key string) any {
	return b.evaluate(b.env, child(b.node, key), key+" of "+b.id)
}

// text evaluates a scalar as it is written: 1.10 stays 1.10.
func (b *builder) text(node *yaml.Node, what string) string {
	text, err := b.env.Text(value(node))
	b.failed(node, what+" of "+b.id, err)
	return text
}

// name returns the name of the leg on GitHub.
func (b *builder) name(c combination, key string) string {
	name := value(b.node, "name")
	if name == "" {
		return key
	}
	shown := b.prefix + b.show(name)
	if !strings.Contains(name, "matrix.") {
		shown += c.suffix()
	}
	return shown
}

// during returns the contexts for texts that the runner evaluates. Those that depend on the run stay as they are.
func (b *builder) during() *expression.Env {
	env := b.env.With(map[string]any{
		"steps": expression.Later, "env": expression.Later, "secrets": expression.Later, "runner": expression.Later,
		"job": expression.Later, "github": merged(b.github, map[string]any{"job": b.id, "workspace": expression.Later}),
	})
	env.Partial = true
	return env
}

// show returns a name as far as it is known.
func (b *builder) show(text string) string {
	if shown, err := b.during().Text(text); err == nil {
		return shown
	}
	return text
}

// needs returns the keys of all legs that must end first, including those of the caller.
func (b *builder) needs() []string {
	var keys []string
	if b.caller != nil {
		keys = slices.Clone(b.caller.Needs)
	}
	known := map[string]bool{}
	for _, key := range keys {
		known[key] = true
	}
	for _, id := range words(child(b.node, "needs")) {
		for _, leg := range b.legs[id] {
			if !known[leg.Key] {
				keys, known[leg.Key] = append(keys, leg.Key), true
			}
		}
	}
	b.budget.Steps(len(keys) / 4)
	return keys
}

// bounds sets the limits of the leg: timeout, concurrency and so on.
func (b *builder) bounds(job *ci.Job) {
	if failFast, has := b.strategy["fail-fast"]; has {
		job.FailFast = expression.Truthy(failFast)
	}
	job.MaxParallel = int(positive(b.strategy["max-parallel"]))
	job.ContinueOnError = expression.Truthy(b.setting("continue-on-error"))
	job.Timeout = time.Duration(positive(b.setting("timeout-minutes")) * float64(time.Minute))
	job.Concurrency, _ = b.concurrency()
	if b.holds(job.Concurrency) {
		b.notHere(job, "concurrency", "GitHub cancels %s: its own workflow holds the group %s", job.Key, job.Concurrency)
	}
}

// positive returns a value as a number, or 0.
func positive(value any) float64 {
	n := expression.Number(expression.String(value))
	if math.IsNaN(n) || math.IsInf(n, 0) || n < 0 {
		return 0
	}
	return n
}

// Services evaluates the services of a job.
func Services(node *yaml.Node, env *expression.Env) (list []ci.Service, err error) {
	for name, one := range pairs(node) {
		value, err := env.Node(one)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		spec, is := value.(map[string]any)
		if !is {
			spec = map[string]any{"image": value}
		}
		text := func(key string) string { return expression.String(spec[key]) }
		if text("image") == "" {
			continue // GitHub starts none either
		}
		list = append(list, ci.Service{
			Name: name, Image: strings.TrimPrefix(text("image"), "docker://"), Options: text("options"),
			Command: text("command"), Entrypoint: text("entrypoint"), Env: expression.Map(spec["env"]),
			Ports: expression.List(spec["ports"]), Volumes: expression.List(spec["volumes"]),
		})
	}
	return list, nil
}

// steps adds the steps, with the job's defaults for scripts.
func (b *builder) steps(job *ci.Job) {
	steps, err := Steps(child(b.node, "steps"))
	if err != nil && b.err == nil {
		b.err = b.invalid(b.line(b.id), "%s: %s", b.id, err)
	}
	orDefault := func(own, key string) string {
		return cmp.Or(own, value(b.node, "defaults", "run", key), value(b.root, "defaults", "run", key))
	}
	for i, step := range steps {
		job.Steps = append(job.Steps, b.show(step.Title()))
		if step.Run != "" {
			steps[i].Shell = orDefault(step.Shell, "shell")
			steps[i].WorkingDirectory = orDefault(step.WorkingDirectory, "working-directory")
		}
	}
	job.Work.(*Leg).Steps = steps
}

// tools returns the versions that setup steps request.
func (b *builder) tools(steps []Step) map[string]string {
	found := map[string]string{}
	for _, step := range steps {
		name, _, _ := strings.Cut(step.Uses, "@")
		tool, is := strings.CutPrefix(name, "actions/setup-")
		if !is {
			continue
		}
		version := value(&step.With, tool+"-version")
		if file := value(&step.With, tool+"-version-file"); version == "" && file != "" {
			content, err := confined.ReadFile(filepath.Join(b.repo, b.show(file)))
			if err == nil {
				version = VersionIn(tool, file, string(content))
			}
		}
		found[tool] = b.show(version)
	}
	return found
}

// VersionIn returns the version that a file requests, for example go.mod, .nvmrc or .tool-versions.
func VersionIn(tool, file, content string) string {
	expression := regexp.MustCompile(
		`(?m)^\s*(?:` + regexp.QuoteMeta(tool) + `|golang|nodejs|toolchain go)\s*=?\s*v?([0-9][0-9A-Za-z.+-]*)`,
	)
	if found := expression.FindStringSubmatch(content); found != nil {
		return found[1]
	}
	if filepath.Base(file) == "package.json" {
		if found := regexp.MustCompile(`"node"\s*:\s*"([^"]+)"`).FindStringSubmatch(content); found != nil {
			return found[1]
		}
	}
	line, _, _ := strings.Cut(strings.TrimSpace(content), "\n")
	return strings.TrimPrefix(strings.TrimSpace(line), "v")
}

var secretName = regexp.MustCompile(`secrets(?:\.([A-Za-z_][A-Za-z0-9_]*)|\[\s*'([^']+)'\s*\])`)

func secretsIn(definition string) []string {
	names := map[string]bool{}
	for _, found := range secretName.FindAllStringSubmatch(definition, -1) {
		if name := found[1] + found[2]; name != "GITHUB_TOKEN" {
			names[name] = true
		}
	}
	return slices.Sorted(maps.Keys(names))
}

// notHere records why this machine cannot run the job, with the line of the value of a key. The first reason counts.
func (b *builder) notHere(job *ci.Job, key, format string, args ...any) {
	reason := fmt.Sprintf("%s:%d: ", b.File, child(b.node, key).Line) + fmt.Sprintf(format, args...)
	job.NotHere = cmp.Or(job.NotHere, reason)
}
