package apprunner

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/command/drill/appverdict"
	"github.com/paws360/pawskind/internal/sleep"
)

const (
	// calm is how long no app may show a symptom, and proofRounds how many rounds in a row must succeed. A pool can have
	// one dead connection among many.
	calm        = 1500 * time.Millisecond
	proofRounds = 20
	// dnsCache is added to the limit of a moved name: a JVM keeps addresses for 30 s.
	dnsCache = 15 * time.Second
)

// watch is the state of the wait for the apps' recovery.
type watch struct {
	last   view
	streak appverdict.Streak
	// symptoms has the last symptom of each app, and seen when it was seen.
	symptoms map[string]*appverdict.Symptom
	seen     map[string]time.Time
	exited   map[string]bool
	// commandFailure is set until a run of the command has succeeded after the fault.
	commandFailure string
}

// awaitRecovery watches the apps while the fault holds, until they work or the limit is over, and judges them.
func (t *trial) awaitRecovery(ctx context.Context) error {
	limit, rounds, rest := t.limit()
	w := &watch{
		last: t.back, symptoms: map[string]*appverdict.Symptom{}, seen: map[string]time.Time{}, exited: map[string]bool{},
	}
	for {
		if err := t.look(ctx, w); err != nil {
			return err
		}
		latest := t.back.at
		for _, at := range w.seen {
			if at.After(latest) {
				latest = at
			}
		}
		deadline, now := t.back.at.Add(limit), w.last.at
		healing := latest.Before(deadline) && (!t.sends() || w.streak.Length > 0 && w.streak.Since.Before(deadline))
		switch {
		case now.Sub(latest) >= rest && w.streak.Length >= rounds && w.commandFailure == "":
			t.judge(w, nil)
			return nil
		case t.Kind == appverdict.Lag && w.streak.Failed > 0:
			for _, other := range t.apps {
				t.void(other, "another app failed first")
			}
			app := t.blame(w.streak.Failure.App)
			t.fail(app, appverdict.Finding{
				Kind: appverdict.StaleRead, Cause: appverdict.ReadsOwnReplica,
				Summary: app + " fails while replicas lag: " + t.describe(w.streak.Failure),
			})
			return nil
		case len(w.exited) > 0 && t.drill.apps.compose != nil: // it may stay down
			t.judge(w, nil)
			return nil
		case now.After(deadline) && (!healing || w.commandFailure != "" || now.After(deadline.Add(limit))):
			t.judge(w, &limit)
			return nil
		}
		if err := sleep.For(ctx, pollInterval); err != nil {
			return err
		}
	}
}

// limit returns how long the apps may take, how many rounds must succeed, and for how long they must be well.
func (t *trial) limit() (limit time.Duration, rounds int, rest time.Duration) {
	limit, rounds, rest = t.options.Limit, proofRounds, calm
	switch {
	case t.Write != "": // only one connection was cut
		rounds, rest = proofRounds/2, calm/2
	case t.Kind == appverdict.MovedName:
		limit += dnsCache
	case t.Kind == appverdict.Lag:
		rest += t.Outage
	}
	if !t.sends() {
		rounds = 0
	}
	if last, finished := t.command.last(time.Time{}); finished {
		limit += 2 * last.end.Sub(last.start)
	}
	return limit, rounds, rest
}

// look takes the next view, and notes symptoms and exits.
func (t *trial) look(ctx context.Context, w *watch) error {
	now, err := t.observe(ctx)
	if err != nil {
		return err
	}
	for _, app := range t.apps {
		u := user{app, t.Database}
		if s := appverdict.Diagnose(t.habits[u], t.back.uses[u], w.last.uses[u], now.uses[u]); s != nil {
			w.symptoms[app], w.seen[app] = s, now.at
		}
	}
	w.last, w.streak = now, appverdict.StreakOf(t.load.all(), t.back.at)
	if _, finite := t.command.last(time.Time{}); finite {
		if last, finished := t.command.last(t.back.at); finished {
			w.commandFailure = last.failure
		} else {
			w.commandFailure = "no end"
		}
	}
	processes, err := t.drill.apps.processes(ctx)
	for id, p := range processes {
		if before, known := t.started[id]; known && before.running && p.ends > before.ends && !w.exited[p.app] {
			w.exited[p.app] = true
			t.fail(p.app, exitOf(p))
			if !t.drill.apps.inCluster(p.app) {
				t.broken = append(t.broken, p.app)
			}
		}
	}
	return err
}

// judge sets the trials and findings. over is the limit if that has ended the wait.
func (t *trial) judge(w *watch, over *time.Duration) {
	symptoms := map[string]*appverdict.Symptom{}
	if over != nil {
		symptoms = t.remaining(w)
	}
	for _, app := range t.apps {
		u := user{app, t.Database}
		h, trial := t.habits[u], t.trials[app]
		trial.MetWrite = t.Write != "" || h.Writes && !t.Idle
		trial.Recovery = max(w.seen[app].Sub(t.back.at), 0).Seconds()
		if w.streak.Length > 0 && t.blame(w.streak.Failure.App) == app {
			trial.Recovery = max(trial.Recovery, w.streak.Since.Sub(t.back.at).Seconds())
		}
		switch {
		case len(t.findings[app]) > 0 || symptoms[app] != nil:
		case over != nil && w.seen[app].After(w.last.at.Add(-calm)) || len(w.exited) > 0 && t.drill.apps.compose != nil:
			t.void(app, "another app failed, so it had no work")
		case !h.Queries && len(h.Duties) == 0 && !h.Replicas && t.Write == "":
			t.void(app, "it sent no queries")
		case t.Kind == appverdict.ReadOnly && t.back.uses[u].Opened == t.before.uses[u].Opened:
			t.void(app, "it did not connect while the name led to the demoted server")
		case t.Idle && len(w.exited) == 0 && t.blame(w.streak.Failure.App) == app &&
			appverdict.GaveDeadConnections(t.before.uses[u], t.back.uses[u], w.streak):
			t.fail(app, appverdict.Finding{
				Kind: appverdict.DeadConnection, Cause: appverdict.NoValidation, First: t.describe(w.streak.Failure),
				Summary: app + " fails requests on dead connections after the database is back",
			})
		}
	}
	for _, app := range slices.Sorted(maps.Keys(symptoms)) {
		t.report(app, symptoms[app], *over)
	}
}

// remaining returns the symptoms of the apps that have not recovered. If requests fail, an app that only lacks work
// is not blamed, unless it gets these requests.
func (t *trial) remaining(w *watch) map[string]*appverdict.Symptom {
	failing := t.sends() && w.streak.Length < proofRounds/2
	requested := t.blame(w.streak.Failure.App)
	symptoms := map[string]*appverdict.Symptom{}
	for app, s := range w.symptoms {
		if w.seen[app].After(w.last.at.Add(-calm)) && !s.Weak {
			symptoms[app] = s
		}
	}
	strong := len(symptoms) > 0
	for app, s := range w.symptoms {
		if w.seen[app].Equal(w.last.at) && s.Weak && !strong && (!failing || app == requested) {
			symptoms[app] = s
		}
	}
	switch {
	case len(symptoms) > 0 || len(w.exited) > 0:
	case w.commandFailure != "":
		symptoms[t.apps[0]] = &appverdict.Symptom{Kind: appverdict.NotRecovered, Cause: appverdict.NoReconnect,
			Text: "still fails " + strings.Join(t.options.Command, " ") + " (" + w.commandFailure + ")"}
	default:
		symptoms[requested] = w.streak.Symptom()
	}
	for app := range w.exited {
		delete(symptoms, app)
		t.broken = append(t.broken, app)
	}
	return symptoms
}

// report turns a symptom into a finding.
func (t *trial) report(app string, s *appverdict.Symptom, limit time.Duration) {
	t.broken = append(t.broken, app)
	if t.Kind == appverdict.Silence && !t.drill.apps.inCluster(app) && t.trials[app] != nil {
		t.void(app, "it "+s.Text+", but a proxy on the way answers TCP keepalives; run it in the cluster to be sure").
			Suspect = true
		return
	}
	cause := s.Cause
	switch {
	case t.Kind == appverdict.MovedName && (cause == appverdict.NoReconnect || s.Kind == appverdict.Hung):
		cause = appverdict.CachedAddress
	case t.Kind == appverdict.Silence && cause == appverdict.NoReconnect:
		cause = appverdict.NoTimeout
	case t.Kind == appverdict.Silence && cause == appverdict.DutyLost:
		cause = appverdict.NoKeepalive
	}
	t.fail(app, appverdict.Finding{
		Kind: s.Kind, Cause: cause,
		Summary: fmt.Sprintf("%s %s %.0f s after the database is back", app, s.Text, limit.Seconds()),
	})
}
