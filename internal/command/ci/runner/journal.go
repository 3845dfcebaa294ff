package runner

import (
	"io"
	"slices"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/command/ci"
)

// journal records what a leg reports: its log, its events and its result.
type journal struct {
	log  io.Writer
	emit ci.EventHandler
	mu   sync.Mutex
	// result has the conclusion success until a step fails or the leg is cancelled.
	result ci.JobResult
}

// line writes a line to the job's log.
func (j *journal) line(text string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	_, _ = io.WriteString(j.log, text+"\n") // the scheduler reports errors of its file
}

func (j *journal) annotate(a ci.Annotation) {
	j.mu.Lock()
	j.result.Annotations = append(j.result.Annotations, a)
	j.mu.Unlock()
	j.emit(ci.Event{Kind: ci.Annotated, Step: a.Step, Annotation: &a})
}

// artifact records the name of an uploaded artifact.
func (j *journal) artifact(name string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if !slices.Contains(j.result.Artifacts, name) {
		j.result.Artifacts = append(j.result.Artifacts, name)
	}
}

func (j *journal) stepStarted(name string) time.Time {
	now := time.Now()
	j.emit(ci.Event{Time: now, Kind: ci.StepStarted, Step: name})
	return now
}

// stepEnded records the result of a step and emits the event.
func (j *journal) stepEnded(s ci.StepResult) {
	s.Ended = time.Now()
	j.result.Steps = append(j.result.Steps, s)
	j.emit(ci.Event{Time: s.Ended, Kind: ci.StepEnded, Step: s.Name, Conclusion: s.Conclusion})
}
