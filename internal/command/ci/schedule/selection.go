package schedule

import (
	"cmp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/problem"
)

// Selection selects a part of a plan. A name can be the key of a leg, or the id or name of a job,
// which selects all its legs.
type Selection struct {
	// Jobs are the jobs to run. The default is all.
	Jobs []string
	// Alone does not run the needs of the selected jobs. Their results come from earlier runs;
	// without one they are assumed to have passed.
	Alone bool
	// From are jobs that run again together with all that depend on them. The other jobs keep their
	// last successful result, whatever has changed since, and run only if they have none.
	From []string
}

// mode says how a leg gets its result.
type mode int

const (
	unselected mode = iota
	normal          // use the cached result for the same inputs, or run
	fresh           // run
	reuse           // use the latest successful result, or run
	assume          // use the latest successful result, or assume success
)

// Selected returns a plan with only the selected legs.
func Selected(plan *ci.Plan, s Selection) (*ci.Plan, error) {
	selected, _, err := choose(plan, s)
	return selected, err
}

// choose returns a plan with only the selected legs, and the mode of each.
func choose(plan *ci.Plan, s Selection) (*ci.Plan, map[string]mode, error) {
	modeOf, err := modes(plan, s)
	if err != nil {
		return nil, nil, err
	}
	selected := *plan
	selected.Jobs = slices.DeleteFunc(slices.Clone(plan.Jobs), func(j ci.Job) bool { return modeOf[j.Key] == unselected })
	return &selected, modeOf, nil
}

// runnable returns an error if this machine can run none of the selected legs.
func runnable(plan *ci.Plan, modeOf map[string]mode) error {
	var problems problem.List
	for _, job := range plan.Jobs {
		if modeOf[job.Key] == assume {
			continue
		}
		if job.NotHere == "" {
			return nil
		}
		problems = append(problems, problem.New(problem.RunsOnUnknown, "%s", job.NotHere))
	}
	if len(problems) > 0 {
		return problems
	}
	return nil
}

// modes returns the mode of each selected leg.
func modes(plan *ci.Plan, s Selection) (map[string]mode, error) {
	jobs, err := find(plan, s.Jobs)
	from, fromErr := find(plan, s.From)
	if err = cmp.Or(err, fromErr); err != nil {
		return nil, err
	}
	modeOf, needs, rerun := map[string]mode{}, plan.Ancestors(jobs), plan.Dependants(from)
	for _, j := range plan.Jobs {
		switch named := len(s.Jobs) == 0 || jobs[j.Key]; {
		case !named && !needs[j.Key]: // unselected
		case from[j.Key] || rerun[j.Key]:
			modeOf[j.Key] = fresh
		case !named && s.Alone:
			modeOf[j.Key] = assume
		case len(from) > 0:
			modeOf[j.Key] = reuse
		default:
			modeOf[j.Key] = normal
		}
	}
	return modeOf, nil
}

// find returns the keys of the legs that the names select.
func find(plan *ci.Plan, names []string) (map[string]bool, error) {
	keys := map[string]bool{}
	for _, name := range names {
		exact, found := slices.ContainsFunc(plan.Jobs, func(j ci.Job) bool { return j.Key == name }), false
		var ids []string
		for _, j := range plan.Jobs {
			if j.Key == name || !exact && slices.Contains([]string{j.ID, j.Name, group(j)}, name) {
				keys[j.Key], found = true, true
			}
			if !slices.Contains(ids, group(j)) {
				ids = append(ids, group(j))
			}
		}
		if !found {
			return nil, problem.New(problem.JobUnknown, "%s has no job %q", plan.File, name).
				Do("It has: %s", strings.Join(ids, ", "))
		}
	}
	return keys, nil
}
