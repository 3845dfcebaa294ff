package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/command/drill/apprunner"
)

// DoctorFailover breaks the connections of the apps while it requests their pages.
func (a *App) DoctorFailover(ctx context.Context) error {
	result, err := apprunner.TestFailover(ctx, a.Workspace, a.UI)
	if err != nil {
		return err
	}
	if err := a.Show(result, func(out io.Writer) { a.printFailover(out, result) }); err != nil {
		return err
	}
	return result.Problem
}

func (ui *UI) printFailover(out io.Writer, result *apprunner.Failover) {
	printNotTested(out, result.NotTested)
	table := [][]string{{"APP", "REQUESTS", "FAILED", "LONGEST GAP", "RECOVERED"}}
	for _, v := range result.Apps {
		recovered := ui.Symbol("✓", "yes")
		if !v.Recovered {
			recovered = ui.Symbol("✗", "no")
		}
		table = append(table,
			[]string{v.Name, fmt.Sprint(v.Requests), fmt.Sprint(v.Failed), fmt.Sprintf("%.1f s", v.Gap), recovered})
	}
	rows(out, "", table)
	for _, v := range result.Apps {
		if v.Advice != "" {
			_, _ = fmt.Fprintf(out, "\n%s: %s.\n", v.Name, v.Advice)
		}
	}
}
