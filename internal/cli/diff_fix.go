package cli

import (
	"bytes"
	"context"
	"strings"

	"github.com/paws360/pawskind/internal/githook"
	"github.com/paws360/pawskind/internal/local/start"
	"github.com/paws360/pawskind/internal/parity/comparison"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/project"
)

// fix sets the target's values in pawskind.yaml and applies them. It returns false if there is nothing to fix.
func (a *App) fix(ctx context.Context, r DiffResult, onlyCritical bool) (bool, error) {
	changes, restarting := comparison.Fixes(r.Findings, onlyCritical)
	if len(changes) == 0 {
		a.Note("No difference can be fixed here")
		return false, nil
	}
	before, after, err := a.Config.Edit(changes)
	if err != nil {
		return false, err
	}
	a.Note("%s:\n%s", project.File, difference(string(before), string(after)))
	if len(restarting) > 0 {
		a.Note("This restarts the servers one after another, because of %s", strings.Join(restarting, ", "))
	}
	if !a.Confirm("Change " + project.File + " and apply it?") {
		return false, problem.New(problem.Interrupted, "nothing was changed")
	}
	if err := a.Config.Rewrite(after); err != nil {
		return false, err
	}
	return true, a.applyProject(ctx)
}

// applyProject applies a changed pawskind.yaml to the running stack.
func (a *App) applyProject(ctx context.Context) error {
	if running, _ := a.IsRunning(ctx); !running {
		return nil
	}
	return New(a.quiet(), a.Config, a.Version).Up(ctx, UpOptions{Options: start.Options{Wait: true}})
}

// quiet returns the UI without the results of commands, so that those of the current one stay alone.
func (ui *UI) quiet() *UI {
	silent := *ui
	silent.Out, silent.Quiet, silent.Format = ui.Err, true, Text
	return &silent
}

// followTarget makes the operator repeat the comparison: it sets spec.parity in pawskind.yaml, and the place of the
// target's description if its name does not lead to it.
func (a *App) followTarget(ctx context.Context, c *comparison.Comparison) error {
	changes := []project.Change{{Path: []string{"spec", "parity", "target"}, Value: c.Target.Name}}
	if !comparison.FindsTarget(a.Config, c.Target.Name) {
		changes = append(changes, project.Change{Path: []string{"parity", "targets", c.Target.Name}, Value: c.Location})
	}
	before, after, err := a.Config.Edit(changes)
	if err != nil {
		return err
	}
	if !bytes.Equal(before, after) {
		if err := a.Config.Rewrite(after); err != nil {
			return err
		}
		a.Done("Wrote spec.parity to %s", project.File)
	}
	return a.applyProject(ctx)
}

// DiffInstallHook installs or removes the hook that updates the operator's comparison after a git pull.
func (a *App) DiffInstallHook(ctx context.Context, remove bool) error {
	return a.installHook(ctx, githook.PostMerge, remove)
}
