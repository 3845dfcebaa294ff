package progress

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// Task is a part of a long command with an estimated duration, which determines its share of the
// bar and the remaining time.
type Task struct {
	p *Progress
	// size is the duration in seconds on a machine with two cores, and done is the finished fraction.
	size, done float64
	label      string
	running    bool
}

const (
	// startSeconds is how long the start takes after everything is built, on a machine with two cores.
	startSeconds = 90
	// measuredFrom is the finished fraction from which the measured speed replaces the estimated
	// durations.
	measuredFrom = 0.05
)

// Intervals at which the line is shown again if nothing else changes.
const (
	redrawTerminal = time.Second
	redrawPlain    = 15 * time.Second
)

// Expect adds a task with its duration on a machine with two cores. Add all tasks before the first
// one starts.
func (p *Progress) Expect(d time.Duration) *Task {
	p.mu.Lock()
	defer p.mu.Unlock()
	t := &Task{p: p, size: d.Seconds()}
	p.replan(func() { p.tasks = append(p.tasks, t) })
	p.promised = 0
	if p.stopRedraw == nil && !p.style.Quiet {
		p.stopRedraw = make(chan struct{})
		go p.keepShowing(p.stopRedraw)
	}
	return t
}

// Advance sets the finished fraction of the task, from 0 to 1, and its current step.
func (t *Task) Advance(fraction float64, format string, args ...any) {
	t.p.mu.Lock()
	defer t.p.mu.Unlock()
	if t.p.workBegan.IsZero() {
		t.p.workBegan = t.p.now()
	}
	began := !t.running
	t.running, t.done = true, min(max(t.done, fraction), 1)
	t.label = fmt.Sprintf(format, args...)
	t.p.showWork(began)
}

// End marks the task as finished.
func (t *Task) End() {
	t.p.mu.Lock()
	defer t.p.mu.Unlock()
	t.running, t.done = false, 1
}

// work returns the total duration of all tasks and the finished part of it.
func (p *Progress) work() (size, done float64) {
	for _, t := range p.tasks {
		size += t.size
		done += t.size * t.done
	}
	return size, done
}

// Then sets how long the command takes after its tasks, if that is not the time of a start.
func (p *Progress) Then(rest time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.replan(func() { p.rest = rest.Seconds() })
}

// replan changes the expected work. The bar stays where it is, and its rest stands for the work that is left.
func (p *Progress) replan(change func()) {
	shown := p.position()
	change()
	p.anchor.shown = shown
	p.anchor.finished = p.finished()
}

// position returns the percentage for the bar.
func (p *Progress) position() float64 {
	from := p.anchor
	switch finished := p.finished(); {
	case finished >= 100:
		return 100
	case len(p.tasks) == 0:
		return finished
	default:
		return from.shown + (finished-from.finished)*(100-from.shown)/(100-from.finished)
	}
}

// finished returns the percentage of the expected work that is done. What follows the tasks is its last part.
func (p *Progress) finished() float64 {
	size, done := p.work()
	if size == 0 {
		return float64(p.percent)
	}
	return (100*done + float64(p.percent)*p.rest) / (size + p.rest)
}

// Left estimates the remaining time of the tasks and of what follows them.
func (p *Progress) Left() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.left()
}

func (p *Progress) left() time.Duration {
	size, done := p.work()
	speed := 1.0
	if done > measuredFrom*size && !p.workBegan.IsZero() {
		speed = p.now().Sub(p.workBegan).Seconds() / done
	}
	return time.Duration((size - done + p.rest) * speed * float64(time.Second))
}

// showWork shows the running tasks. A terminal is redrawn at most ten times a second. Otherwise a
// line is printed when a task starts, and every 15 seconds.
func (p *Progress) showWork(now bool) {
	var labels []string
	for _, t := range p.tasks {
		if t.running {
			labels = append(labels, t.label)
		}
	}
	if len(labels) == 0 {
		return
	}
	pause := redrawPlain
	if p.style.Terminal {
		pause = redrawTerminal / 10
	}
	at := p.now()
	if !now && at.Sub(p.shown) < pause {
		return
	}
	p.shown = at
	p.draw(strings.Join(slices.Compact(labels), ", ") + "; " + p.estimate())
}

// estimate words the remaining time. It never rises, although the measured speed falls during a long step.
func (p *Progress) estimate() string {
	left := p.left()
	p.promised = min(left, cmp.Or(p.promised, left))
	if left > 2*p.promised+time.Minute {
		return "slower than estimated"
	}
	return about(p.promised) + " left"
}

// about rounds a duration for users.
func about(d time.Duration) string {
	if d < 90*time.Second {
		return "about a minute"
	}
	return fmt.Sprintf("about %.0f minutes", math.Round(d.Minutes()))
}

// keepShowing redraws the line until the channel is closed, because a step can take minutes.
func (p *Progress) keepShowing(end <-chan struct{}) {
	pause := redrawPlain
	if p.style.Terminal {
		pause = redrawTerminal
	}
	ticker := time.NewTicker(pause)
	defer ticker.Stop()
	for {
		select {
		case <-end:
			return
		case <-ticker.C:
			p.mu.Lock()
			p.showWork(false)
			p.mu.Unlock()
		}
	}
}
