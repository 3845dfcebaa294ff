package cli

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/command/drill/apprunner"
	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/host/project"
)

// DrillApp tests whether the project's apps survive failovers.
func (a *App) DrillApp(ctx context.Context, o apprunner.Options) error {
	outcome, err := apprunner.Drill(ctx, a.Workspace, a.UI, o)
	if err != nil {
		return err
	}
	if err := a.Show(outcome.Result, func(out io.Writer) { a.printAppDrill(out, outcome) }); err != nil {
		return err
	}
	return errors.Join(outcome.Result.Problem(), outcome.Failed)
}

func printNotTested(out io.Writer, list []string) {
	if len(list) == 0 {
		return
	}
	_, _ = fmt.Fprintln(out, "Not tested:")
	for _, text := range list {
		_, _ = fmt.Fprintln(out, "  -", text)
	}
	_, _ = fmt.Fprintln(out)
}

func (ui *UI) printAppDrill(out io.Writer, outcome *apprunner.Outcome) {
	printNotTested(out, outcome.Result.NotTested)
	for _, app := range outcome.Result.Apps {
		switch app.Verdict {
		case appverdict.Passed:
			_, _ = fmt.Fprintln(out, ui.Symbol("✓", "OK"), app.Summary())
		case appverdict.Void:
			_, _ = fmt.Fprintln(out, ui.Symbol("?", "VOID"), app.Summary())
		case appverdict.Failed:
			for _, f := range app.Findings {
				_, _ = fmt.Fprintln(out, ui.Symbol("✗", "FAILED"), f.Summary)
				for _, line := range f.Details() {
					_, _ = fmt.Fprintf(out, "    %-6s %s\n", line[0], line[1])
				}
			}
		}
	}
	_, _ = fmt.Fprintln(out)
	for _, file := range outcome.Files {
		_, _ = fmt.Fprintln(out, " ", project.Relative(file))
	}
}
