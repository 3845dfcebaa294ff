package runner

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
	"github.com/paws360/pawskind/internal/command/drill/app/result"
)

// collect adds the outcomes of all trials to the result.
func (r *Run) collect(trials []*trial) {
	r.addTrials(r.Result, trials)
	for _, t := range trials {
		for i := range r.Pages {
			r.Pages[i].count(t.Rounds, t.Ended)
		}
	}
	for app, reason := range r.untestable {
		r.Result.App(app).Reason = reason
	}
}

func (r *Run) addTrials(to *result.Result, trials []*trial) {
	for _, t := range trials {
		if t.jobsLeft && t.Single != nil && len(t.findings()) == 0 {
			to.Skip("%s: lost and doubled writes of jobs without a {{$uuid}} under %s; it did not poll an empty queue for %s",
				t.Apps[0], t.Case.Kind, idlePollTimeout)
		}
		for _, name := range t.Group.Apps {
			if trial := t.outcome.Trials[name]; trial != nil && !slices.Contains(t.retried, name) {
				to.App(name).Trials = append(to.App(name).Trials, *trial)
			}
			for _, f := range t.outcome.Findings[name] {
				f.Repeat, f.Request = r.Repeat(f.Fault), r.requestOf(f, t.Group)
				to.App(name).Add(f)
			}
			for _, note := range t.outcome.Notes[name] {
				to.App(name).Note(note)
			}
			if counts, counted := t.outcome.Counts[name]; counted {
				to.App(name).Counts = to.App(name).Plus(counts)
			}
		}
	}
}

// requestOf returns the file and line of the request that shows a finding, or else of its group's last request that
// can write: a login comes before that. It returns nothing without a file.
func (r *Run) requestOf(f result.Finding, group judge.Group) string {
	if r.File == nil {
		return ""
	}
	var reads, writes int
	for _, chain := range group.Chains {
		for _, index := range r.baseline.Chains[chain].Requests {
			if request := r.File.Requests[index]; request.Method == http.MethodGet {
				reads = request.Line
			} else {
				writes = request.Line
			}
		}
	}
	if line := cmp.Or(f.Line, writes, reads); line > 0 {
		return fmt.Sprintf("%s:%d", r.File.Name, line)
	}
	return ""
}
