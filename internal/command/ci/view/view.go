// Package view prints the progress and the result of a run: as a tree of jobs and steps on a
// terminal, as plain lines elsewhere, or as one JSON value per line for programs.
package view

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/command/ci"
)

// Style says how to print a run.
type Style struct {
	// Terminal redraws the tree in place. Otherwise each event is a line.
	Terminal bool
	// Symbols allows non-ASCII characters, Colour allows escape sequences.
	Symbols, Colour bool
	// Quiet prints only the summary. Verbose also prints the output of steps.
	Quiet, Verbose bool
	// Width and Height are the size of the terminal, or 0 if it is unknown.
	Width, Height int
}

// View prints a run. It is safe for concurrent use.
type View struct {
	mu    sync.Mutex
	out   io.Writer
	style Style
	now   func() time.Time
	tree  tree
	drawn int
}

// New returns a view that prints to out.
func New(out io.Writer, style Style) *View { return &View{out: out, style: style, now: time.Now} }

// Live updates the times of running steps until stop is called. Without a terminal, it reports long
// steps once a minute instead.
func (v *View) Live() (stop func()) {
	every, show := 200*time.Millisecond, v.draw
	if !v.style.Terminal {
		every, show = remindEvery, v.remind
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	var timer *time.Timer
	timer = time.AfterFunc(every, func() {
		v.mu.Lock()
		defer v.mu.Unlock()
		if timer != nil && !v.style.Quiet {
			show()
			timer.Reset(every)
		}
	})
	return func() {
		v.mu.Lock()
		defer v.mu.Unlock()
		timer = nil
		v.clear()
	}
}

// Handle prints an event. It is a ci.EventHandler.
func (v *View) Handle(e ci.Event) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if e.Kind == ci.Line && e.Job == "" && !v.style.Quiet { // about the whole run
		v.clear()
		_, _ = fmt.Fprintln(v.out, e.Text)
		return
	}
	v.tree.apply(e)
	switch {
	case v.style.Quiet:
	case !v.style.Terminal:
		v.plain(e)
	case e.Kind == ci.RunEnded:
		v.clear()
	case e.Kind == ci.Line && v.style.Verbose:
		v.clear()
		_, _ = fmt.Fprintf(v.out, "%s %s\n", v.style.paint(faint, e.Job+" |"), e.Text)
		v.draw()
	case e.Kind != ci.Line:
		v.draw()
	}
}

// clear removes the tree from the terminal until the next event.
func (v *View) clear() {
	if v.drawn > 0 {
		_, _ = fmt.Fprintf(v.out, "\x1b[%dA\r\x1b[J", v.drawn)
		v.drawn = 0
	}
}

// draw replaces the previous tree. It uses one write to avoid flicker.
func (v *View) draw() {
	if v.tree.plan == nil {
		return
	}
	lines := v.tree.lines(v.style, v.now())
	var b strings.Builder
	if v.drawn > 0 {
		fmt.Fprintf(&b, "\x1b[%dA\r", v.drawn)
	}
	for _, line := range lines {
		b.WriteString(line + "\x1b[K\n")
	}
	b.WriteString("\x1b[J")
	v.drawn = len(lines)
	_, _ = io.WriteString(v.out, b.String())
}

// remindEvery is the interval for reports about running steps, and the minimum age of these steps.
const remindEvery = time.Minute

// remind reports steps that have been running for long, because steps that hang emit no events.
func (v *View) remind() {
	now := v.now()
	for _, j := range v.tree.jobs {
		for _, s := range j.steps {
			if age := now.Sub(s.started); s.state == running && age >= remindEvery {
				v.line(now, "%s %s / %s (%s)", v.style.word(running), j.Key, s.name, took(age))
			}
		}
	}
}

// line prints a line with a time.
func (v *View) line(at time.Time, format string, args ...any) {
	_, _ = fmt.Fprintf(v.out, "%s %s\n", at.Local().Format("15:04:05"), fmt.Sprintf(format, args...))
}

// plain prints an event as one line.
func (v *View) plain(e ci.Event) {
	say := func(format string, args ...any) { v.line(e.Time, format, args...) }
	switch e.Kind {
	case ci.RunStarted:
		say("%s (%s): %s", v.tree.title(), e.Plan.File, count(len(e.Plan.Jobs), "job"))
	case ci.JobStarted:
		say("%s %s", v.style.word(running), e.Job)
	case ci.StepStarted:
		if v.style.Verbose {
			say("%s %s / %s", v.style.word(running), e.Job, e.Step)
		}
	case ci.Line:
		if v.style.Verbose {
			say("%s | %s", e.Job, e.Text)
		}
	case ci.Annotated:
		say("%s: %s", e.Job, annotation(*e.Annotation))
	case ci.StepEnded:
		say("%s %s / %s (%s)", v.style.word(state(e.Conclusion)), e.Job, e.Step, v.tree.stepTook(e))
	case ci.JobEnded:
		say("%s %s%s", v.style.word(stateOf(e.Conclusion, e.Cached)), e.Job, v.tree.jobNote(e))
	}
}

// JSON returns a handler that writes each event as one line of JSON.
func JSON(out io.Writer) ci.EventHandler {
	encoder := json.NewEncoder(out)
	encoder.SetEscapeHTML(false)
	return func(e ci.Event) { _ = encoder.Encode(e) }
}
