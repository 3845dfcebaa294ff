package session

import (
	"fmt"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/host/project"
)

// Events of dev with -o json, one a line.
const (
	// Line is a line that an app printed.
	Line = "line"
	// Saved is a saved file that is served now.
	Saved = "saved"
	// Failed is a save that could not be compiled.
	Failed = "error"
)

// Event is a line of dev -o json.
type Event struct {
	Time  time.Time `json:"time"`
	App   string    `json:"app"`
	Event string    `json:"event"`
	Text  string    `json:"text,omitempty"`
	// Files were saved. Seconds is the time until the change was served.
	Files   []string `json:"files,omitempty"`
	Seconds float64  `json:"seconds,omitempty"`
}

// say shows a line of an app.
func (s *Session) say(app, format string, args ...any) {
	s.report(Event{App: app, Event: Line, Text: fmt.Sprintf(format, args...)})
}

// report shows an event.
func (s *Session) report(e Event) {
	e.Time, e.Files = time.Now(), slices.Clone(e.Files)
	for i, file := range e.Files {
		e.Files[i] = project.Relative(file)
	}
	s.print.Lock()
	defer s.print.Unlock()
	s.show(e)
}
