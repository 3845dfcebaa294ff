package cli

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/operator/rotation"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/project"
	"github.com/paws360/pawskind/internal/secrets/rotate"
)

// SecretsRotate replaces the named secrets, or all, while the stack runs. It first finishes an
// interrupted rotation.
func (a *App) SecretsRotate(ctx context.Context, names []string) error {
	unlock, err := a.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	r, names, err := rotate.OfProject(ctx, a.Workspace, names)
	if err != nil {
		return err
	}
	const question = "%d secrets get new values. Apps restart, one pod at a time; nothing else restarts. Continue?"
	if r.Env != nil && !a.Confirm(fmt.Sprintf(question, len(names))) {
		return problem.New(problem.Interrupted, "nothing was done")
	}
	rotated, seconds, err := progress.During(a, func(p *progress.Progress) ([]string, error) {
		r.Seen = showRotation(p)
		return r.Run(ctx, names)
	})
	if err != nil {
		return err
	}
	result := SecretsResult{File: r.File, Rotated: rotated, Seconds: seconds}
	end := fmt.Sprintf(" (%.1f s): %s", seconds, strings.Join(rotated, ", "))
	if r.Env == nil {
		result.Seconds, end = 0, ". No stack uses them yet."
	}
	return a.Show(result, func(out io.Writer) {
		_, _ = fmt.Fprintf(out, "%s %d secrets have new values in %s%s\n", a.Symbol("✓", "OK"), len(rotated),
			project.Relative(r.File), end)
	})
}

// showRotation shows the phase of the rotation.
func showRotation(p *progress.Progress) func(v1alpha1.SecretsStatus) {
	return func(s v1alpha1.SecretsStatus) {
		percent, what := 10, "The operator checks the new secrets"
		switch rotation.Phase(s.Phase) {
		case rotation.Announced:
			percent, what = 30, "All servers accept the new secrets"
		case rotation.Switched:
			percent, what = 60, "Clients switch to the new secrets; the old ones still work"
		case rotation.Retiring:
			percent, what = 90, "The servers remove the old secrets"
		}
		if s.Message != "" {
			what += ": " + s.Message
		}
		p.Show(percent, "%s", what)
	}
}
