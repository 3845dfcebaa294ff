package schedule

import (
	"bytes"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/mask"
)

// maxDelay is how long a line is held back if it could be the beginning of a secret that continues
// on the next line.
const maxDelay = 200 * time.Millisecond

// emit passes masked events to the handler, one at a time.
func (r *run) emit(e ci.Event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if e.Time.IsZero() {
		e.Time = time.Now()
	}
	r.handler(mask.Apply(r.Mask, e).Value())
}

// jobEmitter masks the events of one leg and passes them on.
type jobEmitter struct {
	mu  sync.Mutex
	key string
	// masks is for output, and names for the names of steps.
	masks, names *mask.Set
	next         func(ci.Event)
	// lines are held back by writer. shown is the output of writer.
	writer *mask.Writer
	lines  []ci.Event
	shown  bytes.Buffer
	timer  *time.Timer
	// steps has the name that is shown for each step.
	steps map[string]string
}

func newJobEmitter(key string, masks, names *mask.Set, next func(ci.Event)) *jobEmitter {
	t := &jobEmitter{key: key, masks: masks, names: names, next: next, steps: map[string]string{}}
	t.writer = masks.Writer(&t.shown)
	return t
}

func (t *jobEmitter) emit(e ci.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if _, known := t.steps[e.Step]; !known {
		t.steps[e.Step] = t.names.Text(e.Step)
	}
	e.Job, e.Step = t.key, t.steps[e.Step]
	if e.Time.IsZero() {
		e.Time = time.Now()
	}
	if e.Kind == ci.Line {
		t.line(e)
		return
	}
	t.flush()
	e.Text = t.masks.Text(e.Text)
	if e.Annotation != nil {
		a := maskAnnotation(t.masks, *e.Annotation)
		e.Annotation = &a
	}
	t.next(e)
}

// line writes a line to the masking writer as part of the job's whole output, so that it finds
// secrets that span several lines.
func (t *jobEmitter) line(e ci.Event) {
	for text := range strings.SplitSeq(strings.TrimSuffix(e.Text, "\n"), "\n") {
		e.Text = text
		t.lines = append(t.lines, e)
		_, _ = t.writer.Write([]byte(text + "\n")) // a bytes.Buffer never fails
	}
	t.release()
	if len(t.lines) > 0 && t.timer == nil {
		t.timer = time.AfterFunc(maxDelay, t.finish)
	}
}

// finish is flush for callers that do not hold the lock.
func (t *jobEmitter) finish() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.flush()
}

// flush passes on all lines that were held back.
func (t *jobEmitter) flush() {
	_ = t.writer.Flush()
	t.release()
	if t.timer != nil {
		t.timer.Stop()
		t.timer = nil
	}
}

// release passes on the lines that the masking writer has completed. Masking preserves line ends.
func (t *jobEmitter) release() {
	for len(t.lines) > 0 && bytes.ContainsRune(t.shown.Bytes(), '\n') {
		line, _ := t.shown.ReadString('\n')
		t.lines[0].Text = strings.TrimSuffix(line, "\n")
		t.next(t.lines[0])
		t.lines = t.lines[1:]
	}
}

func maskAnnotation(masks *mask.Set, a ci.Annotation) ci.Annotation {
	a.Title, a.Message, a.File = masks.Text(a.Title), masks.Text(a.Message), masks.Text(a.File)
	return a
}
