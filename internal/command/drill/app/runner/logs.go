package runner

import (
	"context"
	"time"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
)

// maxLogLines is how many lines of a case are judged: half from its beginning, and half from its end.
const maxLogLines = 4000

// logs returns the lines of an app since a time, without secrets. The judge cuts long lines, so they are masked here.
func (r *Run) logs(ctx context.Context, app string, since time.Time) []string {
	lines := r.stage.Logs(ctx, app, since)
	if len(lines) > maxLogLines {
		lines = append(lines[:maxLogLines/2], lines[len(lines)-maxLogLines/2:]...)
	}
	for i, line := range lines {
		lines[i] = r.Mask.Text(judge.WithoutColours(line))
	}
	return lines
}
