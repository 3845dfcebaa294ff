package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/command/doctor/platform"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/problem"
)

// DoctorPlatform checks what pawskind assumes about this machine. It fails if a check does.
func (a *App) DoctorPlatform(ctx context.Context) error {
	report, _, err := progress.During(a, func(p *progress.Progress) (platform.Report, error) {
		return platform.Check(ctx, a.Workspace, p)
	})
	if err != nil {
		return err
	}
	marks := map[string]string{
		platform.Passed: a.Symbol("✓", "OK"), platform.Noted: a.Symbol("⚠", "NOTE"),
		platform.Failed: a.Symbol("✗", "FAILED"),
	}
	err = a.Show(report, func(out io.Writer) {
		fmt.Fprintf(out, "System  %s\nEngine  %s\n\n", report.System, report.Engine)
		var table [][]string
		for _, result := range report.Checks {
			table = append(table, []string{marks[result.State] + " " + result.Check, result.Detail})
		}
		rows(out, "", table)
	})
	if failures := report.Failures(); err == nil && failures > 0 {
		return problem.New(problem.PlatformUnfit, "%d of %d checks failed", failures, len(report.Checks))
	}
	return err
}
