package runner

import (
	"context"
	"regexp"
	"time"

	"github.com/paws360/pawskind/internal/mask"
)

var password = regexp.MustCompile(
	`(://[^:/@\s]*:)[^@\s"']+(@)|((?i:password|secret|token)["']?\s*[=:]\s*["']?|--(?i:password) )[^\s"']+`)

// Hider returns a function that takes some secrets, and what looks like a password, out of a text.
func Hider(secrets []string) func(string) string {
	known := mask.New(secrets...)
	return func(text string) string { return password.ReplaceAllString(known.Text(text), "${1}${3}***${2}") }
}

func (r *Run) hider() func(string) string { return Hider(r.layout.Secrets) }

// maxLogLines is how many lines of a case are judged: half from its beginning, and half from its end.
const maxLogLines = 4000

// logs returns the lines of an app since a time, without secrets.
func (r *Run) logs(ctx context.Context, app string, since time.Time) []string {
	lines, hide := r.stage.Logs(ctx, app, since), r.hider()
	if len(lines) > maxLogLines {
		lines = append(lines[:maxLogLines/2], lines[len(lines)-maxLogLines/2:]...)
	}
	for i, line := range lines {
		lines[i] = hide(line)
	}
	return lines
}
