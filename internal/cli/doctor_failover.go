package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/doctor"
	"github.com/paws360/pawskind/internal/drill/visit"
	"github.com/paws360/pawskind/internal/problem"
)

// FailoverResult is the output of doctor --failover.
type FailoverResult struct {
	Apps []visit.Verdict `json:"apps"`
}

// DoctorFailover sends requests to the published apps while it moves the PostgreSQL leader and the Redis master.
func (a *App) DoctorFailover(ctx context.Context) error {
	test, err := doctor.NewFailover(ctx, a.Workspace)
	if err != nil {
		return err
	}
	if !a.Confirm("This will move the PostgreSQL leader and the Redis master while it sends requests. Continue?") {
		return problem.New(problem.Interrupted, "nothing was done")
	}
	test.Progress = a.Progress()
	defer test.Progress.Finish()
	visitors, err := test.Run(ctx)
	if err != nil {
		return err
	}
	test.Progress.Finish()
	var result FailoverResult
	for _, v := range visitors {
		result.Apps = append(result.Apps, v.Verdict())
	}
	if err := a.Show(result, func(out io.Writer) { a.printFailover(out, result.Apps) }); err != nil {
		return err
	}
	return doctor.JudgeVisitors(visitors)
}

func (ui *UI) printFailover(out io.Writer, list []visit.Verdict) {
	table := [][]string{{"APP", "REQUESTS", "FAILED", "LONGEST GAP", "RECOVERED"}}
	for _, v := range list {
		recovered := ui.Symbol("✓", "yes")
		if !v.Recovered {
			recovered = ui.Symbol("✗", "no")
		}
		table = append(table,
			[]string{v.Name, fmt.Sprint(v.Requests), fmt.Sprint(v.Failed), fmt.Sprintf("%.1f s", v.Gap), recovered})
	}
	rows(out, "", table)
	for _, v := range list {
		if v.Advice != "" {
			_, _ = fmt.Fprintf(out, "\n%s: %s.\n", v.Name, v.Advice)
		}
	}
}
