package runner

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
	"github.com/paws360/pawskind/internal/command/drill/app/plan"
	"github.com/paws360/pawskind/internal/command/drill/app/result"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/fault/agentapi"
)

// lookback is how far a trial looks back for what the apps did just before its fault.
const lookback = 3 * time.Second

// trial is one case, applied to one group of apps.
type trial struct {
	judge.Record
	outcome judge.Outcome
	series  int
	load    load
	// before and back are the indexes of the samples before the fault, and when the database was back.
	before, back int
	// retried are the apps whose outcome a later trial replaces.
	retried []string
	// jobsLeft is set if commits were counted although jobs could still be waiting.
	jobsLeft bool
}

func (t *trial) findings() []result.Finding {
	return slices.Concat(slices.Collect(maps.Values(t.outcome.Findings))...)
}

func voidTrial(c plan.Case, apps []string, reason string, suspect bool) *trial {
	t := &trial{Record: judge.Record{Case: c, Group: judge.Group{Apps: apps}, Apps: apps}}
	t.outcome.Trials = map[string]*result.Trial{}
	for _, app := range apps {
		t.outcome.Trials[app] = &result.Trial{Case: c, Verdict: result.Void, Reason: reason, Suspect: suspect}
	}
	return t
}

// prepare creates a trial, and waits until the group works as in the baseline. If it does not, even after a restart,
// the trial is void and ready is false.
func (r *Run) prepare(ctx context.Context, task task, group judge.Group) (t *trial, ready bool, err error) {
	t = &trial{series: r.searcher.nextSeries(), Record: judge.Record{
		Case: task.Case, Limit: r.Limit, Group: group, Command: r.commandLine(), Logs: map[string][]string{},
		Repeated: task.repeated,
	}}
	for _, app := range group.Apps {
		if slices.Contains(task.apps, app) {
			t.Apps = append(t.Apps, app)
		}
		_, uses := r.baseline.Normal[judge.Client{App: app, Database: task.Database}]
		if !uses || slices.Contains(task.apps, app) {
			t.Watched = append(t.Watched, app)
		}
	}
	reason, err := r.awaitAfterLast(ctx, t)
	if err == nil && reason != "" {
		if err = r.restart(ctx, group.Apps); err == nil {
			reason, err = r.awaitNormal(ctx, t, startTimeout)
		}
	}
	if err == nil && reason == "" {
		var waited bool
		waited, err = r.catchUp(ctx, group)
		if waited {
			reason, err = r.awaitNormal(ctx, t, r.Limit)
		}
	}
	if err != nil || reason == "" {
		return t, err == nil, err
	}
	reason = "before the fault, " + reason + "; restart it, and try one --kind at a time"
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, app := range t.Apps {
		r.untestable[app] = reason
	}
	return voidTrial(task.Case, t.Apps, reason, true), false, ctx.Err()
}

// awaitAfterLast waits until a group works after its previous trial. If an app has exited or stopped working since
// then, that trial is judged again, and the app does not pass it.
func (r *Run) awaitAfterLast(ctx context.Context, t *trial) (reason string, err error) {
	r.mu.Lock()
	previous := r.latest[t.Group.Apps[0]]
	stale := slices.DeleteFunc(slices.Clone(r.stale), func(app string) bool { return !slices.Contains(t.Group.Apps, app) })
	r.stale = slices.DeleteFunc(r.stale, func(app string) bool { return slices.Contains(stale, app) })
	r.mu.Unlock()
	if err := r.restart(ctx, stale); err != nil {
		return "", err
	}
	restarted := len(stale) > 0 || previous == nil || len(previous.outcome.Broken) > 0
	if restarted {
		return r.awaitNormal(ctx, t, startTimeout)
	}
	if reason, err = r.awaitNormal(ctx, t, r.Limit); err != nil {
		return "", err
	}
	at, err := r.observer.sample(ctx)
	if err != nil {
		return "", err
	}
	previous.Later = r.observer.between(at-1, at)[0]
	previous.Relapse = reason
	if reason != "" {
		previous.Restarted = t.Group.Apps
	}
	if later := judge.Judge(&r.baseline, &previous.Record); len(later.Broken) > 0 || reason != "" {
		r.readLogs(ctx, previous)
		previous.outcome = judge.Judge(&r.baseline, &previous.Record)
		r.announce(ctx, []*trial{previous})
	}
	return reason, nil
}

func (r *Run) readLogs(ctx context.Context, t *trial) {
	for _, app := range t.Watched {
		t.Logs[app] = r.logs(ctx, app, t.Before[len(t.Before)-1].NodeTime)
	}
}

// restart restarts those of the apps that have database connections.
func (r *Run) restart(ctx context.Context, apps []string) error {
	return r.stage.Restart(ctx, slices.DeleteFunc(r.Disturbed(), func(app string) bool {
		return !slices.Contains(apps, app)
	}))
}

// awaitNormal waits until a group works, and otherwise returns the reason. Its rounds count for the trial, because the
// fault can hit their jobs.
func (r *Run) awaitNormal(ctx context.Context, t *trial, limit time.Duration) (reason string, err error) {
	deadline := time.Now().Add(limit)
	t.load = load{}
	for _, chain := range t.Group.Chains {
		rounds, failure := r.awaitStreak(ctx, r.newPass(r.baseline.Chains[chain].Requests, t.series), limit)
		if failure != nil {
			return r.describeFailure(*failure), ctx.Err()
		}
		for _, round := range rounds {
			t.load.add(chain, round)
		}
	}
	for {
		if t.before, err = r.observer.awaitQuiet(ctx, t.Group.Apps); err != nil {
			return "", err
		}
		reason = r.baseline.MissingSubscription(t.Group.Apps, r.observer.between(t.before-1, t.before)[0])
		if reason == "" || time.Now().After(deadline) {
			return reason, nil
		}
	}
}

// forEachTrial calls do for all trials concurrently, and returns the first error.
func forEachTrial(ctx context.Context, trials []*trial, do func(context.Context, *trial) error) error {
	var all errgroup.Group // not WithContext: Wait would cancel the context of the load
	for _, t := range trials {
		all.Go(func() error { return do(ctx, t) })
	}
	return all.Wait()
}

// tryBroad injects one fault into all connections of the task's apps, and judges each of their groups separately.
func (r *Run) tryBroad(ctx context.Context, task task) ([]*trial, error) {
	if task.Kind.Real() {
		if err := r.stage.AwaitStandby(ctx, task.Database); err != nil {
			return []*trial{voidTrial(task.Case, task.apps, err.Error(), true)}, ctx.Err()
		}
	}
	groups := slices.DeleteFunc(slices.Clone(r.groups), func(g judge.Group) bool {
		return !r.Brief && !slices.ContainsFunc(g.Apps, func(app string) bool { return slices.Contains(task.apps, app) })
	})
	all := make([]*trial, len(groups))
	ready := make([]bool, len(groups))
	var preparing errgroup.Group
	for i, group := range groups {
		preparing.Go(func() (err error) {
			all[i], ready[i], err = r.prepare(ctx, task, group)
			return err
		})
	}
	if err := preparing.Wait(); err != nil {
		return nil, err
	}
	var running []*trial
	task.apps = nil
	for i, t := range all {
		if ready[i] {
			running = append(running, t)
			task.apps = append(task.apps, t.Apps...)
			defer t.load.finish(0)
		}
	}
	if len(task.apps) == 0 {
		return all, nil
	}
	for _, app := range r.Disturbed() { // a real failover also hits the apps that are not judged
		if task.Kind.Real() && !slices.Contains(task.apps, app) &&
			r.baseline.Normal[judge.Client{App: app, Database: task.Database}].UsesDatabase() {
			r.stale = append(r.stale, app)
		}
	}
	if task.Kind == plan.MovedName {
		r.noteResolvers(task)
	}
	if err := r.injectUnderLoad(ctx, task, running); err != nil {
		return nil, err
	}
	if err := forEachTrial(ctx, running, r.awaitRecovery); err != nil {
		return nil, err
	}
	if _, err := r.stage.Order(agentapi.Order{Action: agentapi.Heal}); err != nil {
		return nil, fmt.Errorf("undo the fault: %w", err)
	}
	return all, r.conclude(ctx, running)
}

// awaitRecovery samples a group while the old connections stay broken, until its apps work or the limit is over. It
// then ends the load.
func (r *Run) awaitRecovery(ctx context.Context, t *trial) error {
	t.Before = r.observer.leadingUpTo(t.before, lookback)
	t.During = r.observer.between(t.before, t.back)
	for over := false; !over; over = judge.RecoveryDecided(&r.baseline, &t.Record) {
		if err := sleep.For(ctx, pollInterval); err != nil {
			return err
		}
		now, err := r.observer.sample(ctx)
		if err != nil {
			return err
		}
		t.After = r.observer.between(t.back, now)
		t.Rounds = t.load.all()
		t.LastRun = r.command.last()
	}
	t.Rounds = t.load.finish(2 * time.Second)
	t.Ended = time.Now()
	r.readLogs(ctx, t)
	r.mu.Lock()
	r.latest[t.Group.Apps[0]] = t
	r.mu.Unlock()
	var err error
	if t.Ended.Sub(t.During[0].At) > requestTimeout { // a probe has to fail several times
		t.ProbeKills, err = r.stage.ProbeKills(ctx, t.Before[len(t.Before)-1].NodeTime)
	}
	return err
}

// conclude judges the trials, and restarts the apps that they have broken. Marks in queues are searched again later.
func (r *Run) conclude(ctx context.Context, trials []*trial) error {
	if err := r.search(ctx, trials); err != nil {
		return err
	}
	var broken []string
	for _, t := range trials {
		broken = append(broken, t.outcome.Broken...)
		t.Restarted = t.outcome.Broken
		if len(t.outcome.Miscounted) == 0 { // a wrong number of commits needs a second run
			r.announce(ctx, []*trial{t})
		}
	}
	return r.stage.Restart(ctx, broken)
}
