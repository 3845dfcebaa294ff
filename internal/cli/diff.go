package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/command/diff/comparison"
	"github.com/paws360/pawskind/internal/command/up"
	"github.com/paws360/pawskind/internal/host/githook"
	"github.com/paws360/pawskind/internal/host/project"
)

// DiffOptions are the flags of diff.
type DiffOptions struct {
	comparison.Options
	// All also shows equal, accepted and unclassified facts.
	All bool
}

// DiffResult is the output of diff.
type DiffResult = comparison.Result

// Diff compares the environment with staging, production or another description.
func (a *App) Diff(ctx context.Context, o DiffOptions) error {
	apply := func(ctx context.Context) error {
		quiet := New(a.quiet(), a.Config, a.Version)
		return up.Up(ctx, quiet.Workspace, quiet.UI, up.Options{Wait: true})
	}
	result, err := comparison.Diff{Workspace: a.Workspace, User: a.UI, Apply: apply}.Run(ctx, o.Options)
	if err != nil {
		return err
	}
	if err := a.showDiff(result, o.All); err != nil {
		return err
	}
	return result.Problem()
}

// ShowChange prints a change of pawskind.yaml.
func (ui *UI) ShowChange(before, after []byte) {
	ui.Note("%s:\n%s", project.File, difference(string(before), string(after)))
}

// DiffExplain shows a fact on both sides, and what its rule says.
func (a *App) DiffExplain(ctx context.Context, key, target string) error {
	c, err := comparison.New(ctx, a.Workspace, target, "")
	if err != nil {
		return err
	}
	e, rule, err := c.Explain(ctx, key)
	if err != nil {
		return err
	}
	return a.Show(e, func(out io.Writer) {
		_, _ = fmt.Fprintf(out, "%s\n\n%s\n\n", key, rule.Impact)
		rows(out, "  ", [][]string{
			{"here", cmp.Or(e.Here.Value, "not known"), e.Here.Source},
			{c.Target.Name, cmp.Or(e.Target.Value, "not known"), e.Target.Source},
			{"severity", string(rule.Severity), cmp.Or(rule.Accepted, "")},
			{"compared as", string(rule.Type), cmp.Or(rule.Unit, "")},
		})
		if e.Remedy != "" {
			_, _ = fmt.Fprintf(out, "\n%s\n", e.Remedy)
		}
	})
}

// DiffInstallHook installs or removes the hook that updates the operator's comparison after a git pull.
func (a *App) DiffInstallHook(ctx context.Context, remove bool) error {
	return installHook(ctx, a, githook.PostMerge, remove)
}
