package compare

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/command/ci"
)

// Comparison compares a local run with one on GitHub.
type Comparison struct {
	// Run is the id of the local run.
	Run  string `json:"run"`
	Jobs []Row  `json:"jobs"`
	// Differences lists different conclusions first.
	Differences []Difference `json:"differences"`
	// Same is true if every job and every step has the same conclusion on both sides.
	Same         bool    `json:"same"`
	LocalSeconds float64 `json:"localSeconds"`
	// RemoteSeconds is the time from the start of the first job to the end of the last one.
	RemoteSeconds float64 `json:"remoteSeconds"`
}

// Row is one job on both sides. A side without the job is nil.
type Row struct {
	Name   string  `json:"name"`
	Local  *Side   `json:"local,omitempty"`
	Remote *Side   `json:"remote,omitempty"`
	Steps  []Steps `json:"steps,omitempty"`
}

// Side is the result of a job or step on one side.
type Side struct {
	Conclusion ci.Conclusion `json:"conclusion"`
	Seconds    float64       `json:"seconds"`
	// Cached is true if the local run took the result from an earlier one.
	Cached bool `json:"cached,omitempty"`
	// Order numbers the jobs by their start time, from 1. It is 0 for jobs that did not start.
	Order int `json:"order,omitempty"`

	started, ended time.Time
}

// Steps is one step on both sides.
type Steps struct {
	Name   string `json:"name"`
	Local  *Side  `json:"local,omitempty"`
	Remote *Side  `json:"remote,omitempty"`
}

// Kinds of differences.
const (
	Conclusions = "conclusion"
	Missing     = "missing"
	Order       = "order"
)

// Difference is one difference between the runs.
type Difference struct {
	Kind string `json:"kind"`
	Job  string `json:"job"`
	Step string `json:"step,omitempty"`
	Text string `json:"text"`
}

// Runs compares a local run with one on GitHub.
func Runs(local, remote ci.Result) Comparison {
	c := Comparison{
		Run: local.ID, Differences: []Difference{}, LocalSeconds: seconds(local.Started, local.Ended),
		RemoteSeconds: seconds(remote.Started, remote.Ended),
	}
	c.pair(local, remote)
	c.number()
	c.judge()
	return c
}

// pair matches jobs by name. The rows are in the order of the local plan.
func (c *Comparison) pair(local, remote ci.Result) {
	there := slices.Clone(remote.Jobs)
	for _, j := range local.Jobs {
		row := Row{Name: cmp.Or(j.Name, j.Key), Local: side(j.Conclusion, j.Started, j.Ended)}
		row.Local.Cached = j.Cached != ""
		if r, found := take(&there, func(r ci.JobResult) bool { return r.Name == j.Name || r.Name == j.Key }); found {
			row.Remote, row.Steps = side(r.Conclusion, r.Started, r.Ended), pairSteps(j.Steps, r.Steps)
		}
		c.Jobs = append(c.Jobs, row)
	}
	for _, r := range there {
		c.Jobs = append(c.Jobs, Row{Name: r.Name, Remote: side(r.Conclusion, r.Started, r.Ended)})
	}
}

// pairSteps matches steps by name. It leaves out steps that the runner adds on either side.
func pairSteps(here, there []ci.StepResult) []Steps {
	added := func(s ci.StepResult) bool { return isRunnerStep(s.Name) }
	var rows []Steps
	there = slices.DeleteFunc(slices.Clone(there), added)
	for _, s := range slices.DeleteFunc(slices.Clone(here), added) {
		row := Steps{Name: s.Name, Local: side(s.Conclusion, s.Started, s.Ended)}
		if r, found := take(&there, func(r ci.StepResult) bool { return r.Name == s.Name }); found {
			row.Remote = side(r.Conclusion, r.Started, r.Ended)
		}
		rows = append(rows, row)
	}
	for _, r := range there {
		rows = append(rows, Steps{Name: r.Name, Remote: side(r.Conclusion, r.Started, r.Ended)})
	}
	return rows
}

// take removes the first matching element and returns it.
func take[E any](list *[]E, matches func(E) bool) (found E, ok bool) {
	i := slices.IndexFunc(*list, matches)
	if i < 0 {
		return found, false
	}
	found = (*list)[i]
	*list = slices.Delete(*list, i, i+1)
	return found, true
}

func side(c ci.Conclusion, started, ended time.Time) *Side {
	return &Side{Conclusion: c, Seconds: seconds(started, ended), started: started, ended: ended}
}

func seconds(from, to time.Time) float64 {
	if from.IsZero() || to.Before(from) {
		return 0
	}
	return to.Sub(from).Round(time.Millisecond).Seconds()
}

// number sets the Order of each side's jobs.
func (c *Comparison) number() {
	for _, of := range []func(Row) *Side{func(r Row) *Side { return r.Local }, func(r Row) *Side { return r.Remote }} {
		var ran []*Side
		for _, row := range c.Jobs {
			if s := of(row); s.ran() {
				ran = append(ran, s)
			}
		}
		slices.SortStableFunc(ran, func(a, b *Side) int { return a.started.Compare(b.started) })
		for i, s := range ran {
			s.Order = i + 1
		}
	}
}

// ran reports whether the job ran in this run, so that its times are comparable.
func (s *Side) ran() bool {
	return s != nil && !s.started.IsZero() && !s.Cached && s.Conclusion != ci.Skipped
}

func (c *Comparison) judge() {
	for _, row := range c.Jobs {
		c.sides(row.Name, "", row.Local, row.Remote)
		for _, s := range row.Steps { // only jobs of both sides have steps
			if row.Local.Conclusion != ci.Skipped && row.Remote.Conclusion != ci.Skipped {
				c.sides(row.Name, s.Name, s.Local, s.Remote)
			}
		}
	}
	c.order()
	rank := map[string]int{Conclusions: 0, Missing: 1, Order: 2}
	slices.SortStableFunc(c.Differences, func(a, b Difference) int { return rank[a.Kind] - rank[b.Kind] })
	c.Same = len(c.Differences) == 0 || c.Differences[0].Kind == Order
}

// sides adds a difference if a side is missing or the conclusions differ.
func (c *Comparison) sides(job, step string, local, remote *Side) {
	what := "the job " + job
	if step != "" {
		what = fmt.Sprintf("the step %q of %s", step, job)
	}
	d := Difference{Kind: Missing, Job: job, Step: step}
	switch {
	case local == nil:
		d.Text = fmt.Sprintf("%s is only on the remote (%s)", what, ended(remote))
	case remote == nil:
		d.Text = fmt.Sprintf("%s is only here (%s)", what, ended(local))
	case local.Conclusion == remote.Conclusion:
		return
	default:
		d.Kind = Conclusions
		d.Text = fmt.Sprintf("%s ended as %s here and as %s on the remote", what, ended(local), ended(remote))
	}
	c.Differences = append(c.Differences, d)
}

func ended(s *Side) string { return cmp.Or(string(s.Conclusion), "not ended") }

// order adds a difference for each pair of jobs that ran one after the other, but in opposite order
// on the two sides. Jobs that overlap have no order.
func (c *Comparison) order() {
	for i, a := range c.Jobs {
		for _, b := range c.Jobs[i+1:] {
			first, second := a, b
			if before(b.Local, a.Local) {
				first, second = b, a
			}
			if before(first.Local, second.Local) && before(second.Remote, first.Remote) {
				text := fmt.Sprintf("here %s ran before %s, on the remote after it", first.Name, second.Name)
				c.Differences = append(c.Differences, Difference{Kind: Order, Job: first.Name, Text: text})
			}
		}
	}
}

// before reports whether both ran, and a ended before b started.
func before(a, b *Side) bool {
	return a.ran() && b.ran() && !a.ended.After(b.started) && a.started.Before(b.started)
}
