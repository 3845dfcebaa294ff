package runner

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
	"github.com/paws360/pawskind/internal/command/drill/app/marks"
	"github.com/paws360/pawskind/internal/stack/fault/agentapi"
)

const (
	// triggerTimeout is how long a trigger waits for its write.
	triggerTimeout = 10 * time.Second
	// idlePollTimeout is how long a count of commits waits for a worker's poll that finds no job.
	idlePollTimeout = 10 * time.Second
)

// tryTwiceIfMiscounted tries a targeted fault, and repeats it if a commit count was wrong. A wrong count is a finding
// only if both runs have it.
func (r *Run) tryTwiceIfMiscounted(ctx context.Context, task task, group judge.Group) ([]*trial, error) {
	first, err := r.tryTargeted(ctx, task, group)
	if err != nil {
		return nil, err
	}
	if len(first.outcome.Miscounted) == 0 {
		return []*trial{first}, nil
	}
	first.Doubted, first.Superseded = first.outcome.Miscounted, true
	first.outcome = judge.Judge(&r.baseline, &first.Record)
	second, err := r.tryTargeted(ctx, task, group)
	if err != nil {
		return nil, err
	}
	if _, hit := second.Cut(); !hit {
		reason := "the commits of " + first.Doubted[0].Name + " were wrong once, and the fault could not be repeated"
		return []*trial{first, voidTrial(task.Case, task.apps, reason, true)}, nil
	}
	second.Doubted = slices.DeleteFunc(second.outcome.Miscounted, func(w judge.Write) bool {
		return slices.Contains(first.Doubted, w)
	})
	second.outcome = judge.Judge(&r.baseline, &second.Record)
	return []*trial{first, second}, nil
}

// tryTargeted cuts one connection of an app at one write, and judges the result.
func (r *Run) tryTargeted(ctx context.Context, task task, group judge.Group) (*trial, error) {
	if reason := r.obstacle(task.Case, task.apps[0], nil); reason != "" {
		return voidTrial(task.Case, task.apps, reason, false), nil
	}
	t, ready, err := r.prepare(ctx, task, group)
	if !ready {
		return t, err
	}
	defer t.load.finish(0)
	if err := r.awaitEarlierJobs(ctx, t); err != nil {
		return nil, err
	}
	if err := r.withTrigger(task, func() error { return r.sendUntilCut(ctx, t) }); err != nil {
		return nil, err
	}
	if _, hit := t.Cut(); !hit {
		return voidTrial(task.Case, task.apps, "it did not send "+task.Write+" again", false), nil
	}
	r.startLoad(ctx, &t.load, group.Chains, t.series, 0)
	if task.Moment == agentapi.InTransaction && t.Single != nil {
		if err := r.cutBesideOthers(ctx, task, t); err != nil {
			return nil, err
		}
	}

	if err := r.awaitRecovery(ctx, t); err != nil {
		return nil, err
	}
	return t, r.conclude(ctx, []*trial{t})
}

// awaitEarlierJobs waits until the jobs of earlier rounds are done, if a trial counts the commits of such jobs.
func (r *Run) awaitEarlierJobs(ctx context.Context, t *trial) (err error) {
	from := t.before - 1
	end := time.Now().Add(idlePollTimeout)
	for err == nil && r.baseline.MayHaveJobs(t.Group, t.Apps[0], r.observer.between(from, t.before)) {
		if time.Now().After(end) {
			t.jobsLeft = true
			break
		}
		t.before, err = r.observer.awaitQuiet(ctx, t.Group.Apps)
	}
	return err
}

// withTrigger sets the trigger of a targeted fault, calls do, and removes the trigger.
func (r *Run) withTrigger(task task, do func() error) error {
	scene, addresses := r.observer.current()
	trigger := agentapi.Trigger{ID: task.apps[0], Write: task.Write, Moment: task.Moment, Clients: addresses[task.apps[0]]}
	order := agentapi.Order{
		Action: agentapi.SetTrigger, Pod: scene.leader(task.Database).UID, Database: task.Database, Trigger: &trigger,
	}
	if _, err := r.stage.Order(order); err != nil {
		return fmt.Errorf("set the trigger of the fault: %w", err)
	}
	if err := do(); err != nil {
		return err
	}
	trigger = agentapi.Trigger{ID: trigger.ID}
	if _, err := r.stage.Order(order); err != nil {
		return fmt.Errorf("undo the fault: %w", err)
	}
	return nil
}

// cutBesideOthers cuts one of several concurrent transactions, because an app can lose the others when it handles that
// error.
func (r *Run) cutBesideOthers(ctx context.Context, task task, t *trial) error {
	t.load.paused.Store(true)
	defer t.load.paused.Store(false)
	sendAtOnce := func() error {
		t.load.burst(maxRounds)
		return r.awaitBurst(ctx, []*trial{t}, growTime)
	}
	// These rounds make the pool grow. Otherwise the transaction can fail while the other requests still log in.
	if err := sendAtOnce(); err != nil {
		return err
	}
	t.SecondCut = time.Now()
	return r.withTrigger(task, sendAtOnce)
}

// sendUntilCut sends one round at a time until the trigger fires, and waits for the jobs of these rounds. If a chain is
// known to cause the write, only that chain is sent, and its commits are counted.
func (r *Run) sendUntilCut(ctx context.Context, t *trial) (err error) {
	chains := t.Group.Chains
	if at := slices.IndexFunc(chains, func(chain int) bool {
		return slices.ContainsFunc(r.baseline.Chains[chain].Caused, func(w judge.Write) bool {
			return w.App == t.Apps[0] && slices.Contains(strings.Split(t.Case.Write, ", "), w.Name)
		})
	}); at >= 0 {
		chains, t.Single = chains[at:at+1], &judge.Single{Chain: chains[at]}
	}
	rows := r.countRows(ctx, t.Single)
	limit := triggerTimeout
	if r.command != nil {
		limit = commandWatch
	}
	settle := func() {
		if t.back, err = r.observer.awaitQuiet(ctx, t.Group.Apps); err == nil {
			t.During = r.observer.between(t.before, t.back)
		}
	}
	end := time.Now().Add(limit)
	for hit := false; !hit && err == nil && time.Now().Before(end); _, hit = t.Cut() {
		for _, chain := range chains {
			round := r.sender.Send(ctx, r.newPass(r.baseline.Chains[chain].Requests, t.series))
			t.load.add(chain, round)
			if t.Single != nil {
				t.Single.Rounds = append(t.Single.Rounds, round)
			}
		}
		settle()
	}
	for deadline := time.Now().Add(r.Limit + judge.QueueWait); err == nil && judge.AwaitsJob(&r.baseline, &t.Record) &&
		time.Now().Before(deadline); {
		settle()
	}
	for deadline := time.Now().Add(idlePollTimeout); err == nil && t.Single != nil &&
		r.baseline.MayHaveJobs(t.Group, t.Apps[0], t.During); { // a job can be repeated after a pause
		if time.Now().After(deadline) {
			t.jobsLeft = true
			break
		}
		settle()
	}
	for write, count := range r.countRows(ctx, t.Single) {
		if _, known := rows[write]; known {
			rows[write], t.Single.Rows = count-rows[write], rows
		}
	}
	return err
}

// countRows counts the rows of the tables into which a chain inserts without a mark.
func (r *Run) countRows(ctx context.Context, single *judge.Single) map[judge.Write]int {
	rows := map[judge.Write]int{}
	if single == nil {
		return rows
	}
	for _, commit := range r.baseline.Chains[single.Chain].Commits {
		normal := r.baseline.Normal[commit.Client]
		table, inserts := strings.CutPrefix(commit.Name, "INSERT ")
		if !inserts || !commit.Doubles || marks.IsQueue(table) || len(normal.Spaces) != 1 ||
			normal.Writes["DELETE "+table].Count > 0 {
			continue
		}
		if count := r.searcher.countRows(ctx, normal.Spaces[0], table); count >= 0 {
			rows[commit.Write] = count
		}
	}
	return rows
}
