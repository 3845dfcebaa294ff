package runner

import (
	"maps"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/command/ci/containers"
	"github.com/paws360/pawskind/internal/command/ci/expression"
	"github.com/paws360/pawskind/internal/command/ci/workflow"
)

// Planned returns the volumes and the options of a job's container before the run. Expressions whose values only the
// run knows stay as they are.
func Planned(job ci.Job) containers.Container {
	l := job.Work.(*workflow.Leg)
	github := maps.Clone(l.Github)
	github["workspace"], github["run_id"], github["run_number"] = expression.Later, expression.Later, expression.Later
	env := &expression.Env{Partial: true, Contexts: map[string]any{
		"github": github, "matrix": l.Matrix, "strategy": l.Strategy, "inputs": l.Inputs, "vars": l.Vars,
		"needs": expression.Later, "env": expression.Later, "secrets": expression.Later, "runner": expression.Later,
	}}
	value, _ := env.Node(l.Container) // the job reports the error
	spec, _ := value.(map[string]any)
	return containerOf(spec)
}

// containerOf returns the volumes and the options in the value of a job's key container.
func containerOf(spec map[string]any) containers.Container {
	return containers.Container{Volumes: expression.List(spec["volumes"]), Options: expression.String(spec["options"])}
}
