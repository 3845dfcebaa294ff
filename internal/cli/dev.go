package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/paws360/pawskind/internal/command/dev/session"
	"github.com/paws360/pawskind/internal/host/progress"
)

// Dev runs apps on this machine in the place of their pods, and keeps them up to date with their sources.
func (a *App) Dev(ctx context.Context, o session.Options) error {
	s, _, err := progress.During(a, func(p *progress.Progress) (*session.Session, error) {
		return session.New(ctx, a.Workspace, o, p)
	})
	if err != nil {
		return err
	}
	return s.Run(ctx, a.printEvent)
}

// printEvent prints an event of dev as a line.
func (ui *UI) printEvent(e session.Event) {
	if ui.Format == JSON {
		_ = json.NewEncoder(ui.Out).Encode(e)
		return
	}
	text := e.Text
	switch e.Event {
	case session.Failed:
		text = ui.paint(red, ui.Symbol("✗", "ERROR")) + " " + text
	case session.Saved:
		text = fmt.Sprintf("%s %s served after %.1f s (%s)", ui.paint(green, ui.Symbol("✓", "OK")), shortList(e.Files, 3),
			e.Seconds, e.Text)
	}
	_, _ = fmt.Fprintf(ui.Out, "%s %s\n", ui.paint(palette[len(e.App)%len(palette)], e.App+" │"), text)
}

// shortList names only the first ones of many.
func shortList(names []string, most int) string {
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}
