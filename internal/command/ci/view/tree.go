package view

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/command/ci"
)

// lastLines is how many of the last lines of a failed step the summary shows.
const lastLines = 20

// tree is the current state of a run.
type tree struct {
	plan    *ci.Plan
	started time.Time
	jobs    []*job
}

type job struct {
	ci.Job
	state          state
	from           string // the run that a cached result comes from
	started, ended time.Time
	steps          []*step
}

type step struct {
	name           string
	state          state
	started, ended time.Time
	log            ci.Excerpt
}

// apply updates the tree. It ignores events of jobs that are not in the plan.
func (t *tree) apply(e ci.Event) {
	if e.Kind == ci.RunStarted {
		*t = tree{started: e.Time}
	}
	if e.Kind == ci.RunStarted || e.Kind == ci.PlanChanged {
		t.adopt(e.Plan)
	} else {
		t.job(e.Job).apply(e)
	}
}

// adopt shows the jobs of a plan. Those that the tree has keep their state.
func (t *tree) adopt(plan *ci.Plan) {
	jobs := make([]*job, len(plan.Jobs))
	for i, planned := range plan.Jobs {
		jobs[i] = t.job(planned.Key)
		jobs[i].Job = planned
	}
	t.plan, t.jobs = plan, jobs
}

// job returns the job with the key, or a new one that is not in the tree.
func (t *tree) job(key string) *job {
	for _, j := range t.jobs {
		if j.Key == key {
			return j
		}
	}
	return &job{}
}

func (j *job) apply(e ci.Event) {
	switch e.Kind {
	case ci.JobStarted:
		j.state, j.started = running, e.Time
	case ci.StepStarted:
		j.steps = append(j.steps, &step{
			name: e.Step, state: running, started: e.Time, log: ci.Excerpt{Last: lastLines},
		})
	case ci.Line:
		if s := j.step(e.Step); s != nil {
			s.log.Add(e.Text)
		}
	case ci.StepEnded:
		s := j.step(e.Step)
		if s == nil { // a skipped step never starts
			s = &step{name: e.Step, started: e.Time}
			j.steps = append(j.steps, s)
		}
		s.state, s.ended = state(e.Conclusion), e.Time
	case ci.JobEnded:
		j.state, j.from, j.ended = stateOf(e.Conclusion, e.Cached), e.Cached, e.Time
		if j.started.IsZero() {
			j.started = e.Time
		}
	}
}

// step returns the last step with the name, because names can repeat.
func (j *job) step(name string) *step {
	for _, s := range slices.Backward(j.steps) {
		if s.name == name {
			return s
		}
	}
	return nil
}

func (t *tree) title() string { return t.plan.Name + ", " + t.plan.Event }

func (t *tree) stepTook(e ci.Event) string {
	if s := t.job(e.Job).step(e.Step); s != nil {
		return took(s.ended.Sub(s.started))
	}
	return took(0)
}

// jobNote returns the duration of a job and the reason for its result.
func (t *tree) jobNote(e ci.Event) string {
	j, note := t.job(e.Job), ""
	if j.state == cached {
		note = " (from run " + j.from + ")"
	} else if j.state != state(ci.Skipped) {
		note = " (" + took(j.ended.Sub(j.started)) + ")"
	}
	if e.Text != "" {
		note += ": " + firstLine(e.Text)
	}
	return note
}

// lines renders the tree, limited to the height of the terminal.
func (t *tree) lines(s Style, now time.Time) []string {
	done := 0
	for _, j := range t.jobs {
		if j.state != waiting && j.state != running {
			done++
		}
	}
	head := fmt.Sprintf("%s  %d/%d jobs  %s", t.title(), done, len(t.jobs), took(now.Sub(t.started)))
	lines := []string{fit(head, s.Width)}
	name := 0
	for _, j := range t.jobs {
		name = max(name, len([]rune(j.Key)))
	}
	for _, j := range t.jobs {
		lines = append(lines, j.line(s, t, name, now))
		lines = append(lines, j.stepLines(s, now)...)
	}
	return t.fold(lines, s)
}

// fold shortens the tree to the height of the terminal. It keeps the header and the last lines.
func (t *tree) fold(lines []string, s Style) []string {
	room := s.Height - 1
	if s.Height <= 3 || len(lines) <= room {
		return lines
	}
	dropped := len(lines) - (room - 1)
	note := s.paint(faint, fmt.Sprintf("  (%s more above)", count(dropped, "line")))
	return append([]string{lines[0], note}, lines[1+dropped:]...)[:room]
}

func (j *job) line(s Style, t *tree, name int, now time.Time) string {
	note := ""
	switch j.state {
	case waiting:
		note = j.waitsFor(t)
	case running:
		note = took(now.Sub(j.started))
	case cached:
		note = "cached, run " + j.from
	case state(ci.Skipped):
		note = "skipped"
	default:
		note = took(j.ended.Sub(j.started))
	}
	text := fit(j.Key+strings.Repeat(" ", name-len([]rune(j.Key)))+"  "+note, s.Width-6)
	if j.state == waiting {
		text = s.paint(faint, text)
	}
	return s.mark(j.state) + " " + text
}

// waitsFor names the first needs that have not ended.
func (j *job) waitsFor(t *tree) string {
	var open []string
	for _, need := range j.Needs {
		if n := t.job(need); n.state == waiting || n.state == running {
			open = append(open, need)
		}
	}
	switch len(open) {
	case 0:
		return "waits for its turn"
	case 1, 2:
		return "waits for " + strings.Join(open, " and ")
	}
	return fmt.Sprintf("waits for %s and %d more", open[0], len(open)-1)
}

// stepLines returns all steps of a running job, or the failed steps of one that has ended.
func (j *job) stepLines(s Style, now time.Time) []string {
	var lines []string
	for _, st := range j.steps {
		if j.state != running && !st.state.failed() {
			continue
		}
		end := st.ended
		if st.state == running {
			end = now
		}
		text := fit(st.name+"  "+took(end.Sub(st.started)), s.Width-8)
		lines = append(lines, "  "+s.mark(st.state)+" "+text)
	}
	if n := len(j.Steps) - len(j.steps); j.state == running && n > 0 {
		lines = append(lines, s.paint(faint, "    "+count(n, "step")+" to come"))
	}
	return lines
}
