package cli

import (
	"context"
	"fmt"
	"io"

	appdrill "github.com/paws360/pawskind/internal/command/drill/app"
	"github.com/paws360/pawskind/internal/command/drill/app/result"
)

// DoctorFailover breaks the connections of the apps while it requests their pages.
func (a *App) DoctorFailover(ctx context.Context) error {
	found, err := appdrill.TestFailover(ctx, a.Workspace, a.UI)
	if err != nil {
		return err
	}
	if err := a.showVerbatim(found, func(out io.Writer) { a.printFailover(out, found) }); err != nil {
		return err
	}
	return found.Problem
}

func (ui *UI) printFailover(out io.Writer, found *appdrill.Failover) {
	result.WriteNotTested(out, found.NotTested)
	table := [][]string{{"APP", "REQUESTS", "FAILED", "LONGEST GAP", "RECOVERED"}}
	for _, v := range found.Apps {
		recovered := ui.Symbol("✓", "yes")
		if !v.Recovered {
			recovered = ui.Symbol("✗", "no")
		}
		table = append(table,
			[]string{v.Name, fmt.Sprint(v.Requests), fmt.Sprint(v.Failed), fmt.Sprintf("%.1f s", v.Gap), recovered})
	}
	rows(out, "", table)
	for _, v := range found.Apps {
		if v.Advice != "" {
			_, _ = fmt.Fprintf(out, "\n%s: %s.\n", v.Name, v.Advice)
		}
	}
}
