// Package progress shows the progress of a long command: a bar on a terminal, or else lines with
// times. It also measures the command's phases.
package progress

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"
)

// Style controls how progress is shown.
type Style struct {
	// Terminal redraws one line. Otherwise each change is a new line.
	Terminal bool
	// Symbols allows characters beyond ASCII.
	Symbols bool
	// Quiet shows nothing.
	Quiet bool
	// Width is the width of the terminal, or 0 if unknown.
	Width int
}

// Phase is a finished part of a command.
type Phase struct {
	Name string `json:"name"`
	// Start is in seconds since the start of the command.
	Start   float64 `json:"startSeconds"`
	Seconds float64 `json:"seconds"`
}

// Progress is safe for concurrent use.
type Progress struct {
	mu      sync.Mutex
	out     io.Writer
	style   Style
	now     func() time.Time
	begun   time.Time
	percent int
	last    string
	drawn   bool
	phases  []Phase
	// tasks are all expected tasks, and rest is how many seconds the command takes after them. workBegan is when the
	// first one started.
	tasks     []*Task
	rest      float64
	workBegan time.Time
	// anchor has two percentages from when the expected work last changed: that of the bar, and that of the new plan.
	anchor struct{ shown, finished float64 }
	// promised is the shortest remaining time that was shown.
	promised time.Duration
	// shown is when the tasks were last shown. Closing stopRedraw ends the periodic redraw.
	shown      time.Time
	stopRedraw chan struct{}
}

// New returns a Progress that starts now.
func New(out io.Writer, style Style) *Progress {
	return newWith(out, style, time.Now)
}

func newWith(out io.Writer, style Style, now func() time.Time) *Progress {
	return &Progress{out: out, style: style, now: now, begun: now(), rest: startSeconds}
}

// Show sets the message and the percentage, which never decreases. A negative percentage keeps the
// old one.
func (p *Progress) Show(percent int, format string, args ...any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.percent = min(max(p.percent, percent), 100)
	p.draw(fmt.Sprintf(format, args...))
}

func (p *Progress) draw(message string) {
	percent := int(p.position())
	line := fmt.Sprintf("%s %d%% - %s", bar(percent, p.style.Symbols), percent, message)
	if p.style.Quiet || line == p.last {
		return
	}
	p.last = line
	if p.style.Terminal {
		_, _ = fmt.Fprintf(p.out, "\r\x1b[2K%s", cut(line, p.style.Width))
		p.drawn = true
		return
	}
	_, _ = fmt.Fprintf(p.out, "%s %3d%% %s\n", p.now().Format("15:04:05"), percent, message)
}

// Note prints a separate line above the bar.
func (p *Progress) Note(format string, args ...any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.style.Quiet {
		return
	}
	p.clear()
	_, _ = fmt.Fprintf(p.out, format+"\n", args...)
	if p.style.Terminal && p.last != "" {
		_, _ = fmt.Fprint(p.out, cut(p.last, p.style.Width))
		p.drawn = true
	}
}

// Phase starts a phase. The returned function ends it.
func (p *Progress) Phase(name string) (end func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	start := p.now()
	var once sync.Once
	return func() {
		once.Do(func() {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.phases = append(p.phases, Phase{name, seconds(start.Sub(p.begun)), seconds(p.now().Sub(start))})
		})
	}
}

// Finish removes the bar and returns the phases, sorted by start, and the total time in seconds.
func (p *Progress) Finish() ([]Phase, float64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.clear()
	p.last = ""
	if p.stopRedraw != nil {
		close(p.stopRedraw)
		p.stopRedraw = nil
	}
	phases := append([]Phase(nil), p.phases...)
	for i := range phases {
		for j := i; j > 0 && phases[j].Start < phases[j-1].Start; j-- {
			phases[j], phases[j-1] = phases[j-1], phases[j]
		}
	}
	return phases, seconds(p.now().Sub(p.begun))
}

// Clear removes the bar until the next Show.
func (p *Progress) Clear() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.clear()
}

func (p *Progress) clear() {
	if p.drawn {
		_, _ = fmt.Fprint(p.out, "\r\x1b[2K")
		p.drawn = false
	}
}

const barWidth = 20

func bar(percent int, symbols bool) string {
	full, empty := "#", "-"
	if symbols {
		full, empty = "█", " "
	}
	n := percent * barWidth / 100
	return "[" + strings.Repeat(full, n) + strings.Repeat(empty, barWidth-n) + "]"
}

// cut shortens a line to the width of the terminal, because a redraw clears only one row.
func cut(line string, width int) string {
	if runes := []rune(line); width > 1 && len(runes) >= width {
		return string(runes[:width-1])
	}
	return line
}

func seconds(d time.Duration) float64 {
	return float64(d.Round(100*time.Millisecond)) / float64(time.Second)
}
