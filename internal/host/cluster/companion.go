package cluster

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Companion is a container that runs beside the nodes of a cluster.
type Companion struct {
	Name string
	// Mark is a template of inspect that yields a text only for a container that pawskind has made for this job.
	Mark string
}

// LabelMark returns the Mark of containers that have a label.
func LabelMark(label string) string { return `index .Config.Labels "` + label + `"` }

// Label returns the option with which a new container or volume carries the ID of the checkout.
func (o *Owned) Label() string { return "--label=" + project.CheckoutLabel + "=" + o.checkout }

// find reports whether a container has the name of a companion, and whether it is the cluster's.
func (o *Owned) find(ctx context.Context, c Companion) (exists, own bool, err error) {
	out, err := o.engine.Output(ctx, "ps", "--all", "--quiet", "--filter", "name=^"+c.Name+"$")
	if err != nil || strings.TrimSpace(string(out)) == "" {
		return false, false, err
	}
	out, err = o.engine.Output(ctx, "container", "inspect", "--format",
		`{{if `+c.Mark+`}}own{{end}}={{with `+LabelMark(project.CheckoutLabel)+`}}{{.}}{{end}}`, c.Name)
	mark, checkout, _ := strings.Cut(strings.TrimSpace(string(out)), "=")
	return true, mark != "" && o.covers(checkout), err
}

// RemoveCompanion removes a companion. Another container of its name stays.
func (o *Owned) RemoveCompanion(ctx context.Context, c Companion) error {
	if _, own, err := o.find(ctx, c); err != nil || !own {
		return err
	}
	return o.engine.Remove(ctx, c.Name)
}

// FreeName removes a companion, so that it can be created again. It returns an error if another container has its name.
func (o *Owned) FreeName(ctx context.Context, c Companion) error {
	exists, own, err := o.find(ctx, c)
	switch {
	case err != nil || !exists:
		return err
	case own:
		return o.engine.Remove(ctx, c.Name)
	}
	return problem.New(problem.OtherProject, "the container %s belongs to another project", c.Name).
		Do("Choose another name for the cluster with --name, or remove that container")
}

// All returns the names of all kind clusters, and of those whose nodes another tool has deleted beside their
// companions.
func All(ctx context.Context, e *engine.Engine) ([]string, error) {
	out, err := e.Output(ctx, "ps", "--all", "--filter", "label="+kindLabel, "--format", `{{.Label "`+kindLabel+`"}}`)
	names := strings.Fields(string(out))
	for _, label := range []string{portsLabel, project.CheckoutLabel} {
		out, failed := e.Output(ctx, "ps", "--all", "--filter", "label="+label, "--format", "{{.Names}}")
		for _, container := range strings.Fields(string(out)) {
			for _, suffix := range []string{Publisher(""), holderSuffix} {
				if name, found := strings.CutSuffix(container, suffix); found {
					names = append(names, name)
				}
			}
		}
		err = errors.Join(err, failed)
	}
	slices.Sort(names)
	return slices.Compact(names), err
}
