package drill

import (
	"cmp"
	"slices"
	"time"
)

// Condition is an observed state of one of the environment's conditions. It holds until the next
// one of the same type.
type Condition struct {
	At   time.Duration `json:"at"`
	Type string        `json:"type"`
	// Status is True, False or Unknown, or "" while the API did not answer and clients could not
	// read it.
	Status  string `json:"status"`
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
}

// ready is the condition that summarises the others.
const ready = "Ready"

// Pod is an observed state of one of the environment's pods. It holds until the next one of the
// same pod.
type Pod struct {
	At        time.Duration `json:"at"`
	Name      string        `json:"name"`
	Component string        `json:"component"`
	// App: the pod belongs to the application, not to a database.
	App bool   `json:"app,omitempty"`
	UID string `json:"uid"`
	// Revision distinguishes the pods of different rollouts.
	Revision string `json:"revision,omitempty"`
	// Ready is false also for a terminating pod. Gone is set when the pod was deleted.
	Ready    bool  `json:"ready"`
	Gone     bool  `json:"gone,omitempty"`
	Restarts int32 `json:"restarts"`
}

// How long the condition Ready may differ from the observed state.
const (
	readyTimeout   = 5 * time.Second
	unreadyTimeout = 15 * time.Second
)

// healthyLag is how far a standby may be behind in a healthy system; healthyPause is how long a
// client may have to wait.
const (
	healthyLag   = 256 << 10
	healthyPause = 2 * time.Second
)

// Truth compares the condition Ready and the application's health with the observed state. Seconds.
type Truth struct {
	// ReadyWithoutWrites is how long Ready stayed True after 5 s without an acknowledged write to
	// System.
	ReadyWithoutWrites float64 `json:"readyWithoutWritesSeconds"`
	System             string  `json:"system,omitempty"`
	// UnreadyThoughWell is how long Ready was not True, beyond 15 s after recovery.
	UnreadyThoughWell float64 `json:"unreadyThoughWellSeconds"`
	// WellSince is when everything was healthy for the rest of the run, after the fault.
	WellSince float64 `json:"wellSinceSeconds"`
	// AppErrors counts requests that failed after recovery; AppRestarts counts restarted containers
	// of the application.
	AppErrors   int `json:"appErrors"`
	AppRestarts int `json:"appRestarts"`
	// Watched: conditions and pods were observed at all.
	Watched bool `json:"watched"`
}

func truthOf(run Run) Truth {
	healthy := healthySince(run)
	t := Truth{
		WellSince: (healthy - run.Injected).Seconds(), AppErrors: appErrors(run), AppRestarts: appRestarts(run),
		Watched: len(run.Conditions) > 0 && len(run.Pods) > 0,
	}
	statuses := readyStatuses(run)
	for _, system := range []string{Postgres, Redis, Etcd} {
		if wrong := readyWithoutWrites(run, statuses, system).Seconds(); wrong > t.ReadyWithoutWrites {
			t.ReadyWithoutWrites, t.System = wrong, system
		}
	}
	for _, s := range statuses {
		if s.status == "False" || s.status == "Unknown" {
			t.UnreadyThoughWell += max(s.to-max(s.from, healthy+unreadyTimeout), 0).Seconds()
		}
	}
	return t
}

// judgeTruth finds a wrong condition Ready and failures of the application. After a restart of the
// nodes only failed requests count, because the restart stops the operator and every container.
func judgeTruth(run Run, t Truth) []finding {
	var findings []finding
	if t.AppErrors > 0 {
		findings = append(
			findings,
			newFinding(AppFailed, "%s to the application failed after recovery.", plural(t.AppErrors, "request")),
		)
	}
	if run.NodesRestarted {
		return findings
	}
	if t.ReadyWithoutWrites > 0 {
		findings = append(findings, newFinding(Misreported,
			"Ready was True for %.1f s after %s had acknowledged no write for %s.",
			t.ReadyWithoutWrites, nameOf(t.System), seconds(readyTimeout)))
	}
	if t.UnreadyThoughWell > 0 {
		findings = append(findings, newFinding(Misreported, "Ready was not True for %.1f s more than %s after recovery.",
			t.UnreadyThoughWell, seconds(unreadyTimeout)))
	}
	if t.AppRestarts > 0 {
		findings = append(findings, newFinding(AppFailed, "The application needed %s.", plural(t.AppRestarts, "restart")))
	}
	return findings
}

// statusInterval is a time in which the condition Ready had one status.
type statusInterval struct {
	from, to time.Duration
	status   string
}

func readyStatuses(run Run) []statusInterval {
	var list []statusInterval
	for _, c := range run.Conditions {
		if c.Type != ready {
			continue
		}
		if n := len(list); n > 0 {
			list[n-1].to = c.At
		}
		list = append(list, statusInterval{c.At, max(run.Ended, c.At), c.Status})
	}
	return list
}

// readyWithoutWrites returns the longest time that Ready was True during a pause in a system's
// writes, beyond readyTimeout. The timeout starts again after an outage of the API, because the
// status cannot be updated meanwhile.
func readyWithoutWrites(run Run, statuses []statusInterval, system string) time.Duration {
	var longest time.Duration
	for _, p := range pauses(run, system) {
		since := p.from
		for _, s := range statuses {
			from, to := max(s.from, p.from), min(s.to, p.to)
			switch {
			case to <= from:
			case s.status == "":
				since = to
			case s.status == "True":
				longest = max(longest, to-max(from, since+readyTimeout))
			}
		}
	}
	return longest
}

// pauses returns the times between two acknowledged writes of a system over any route, and from the
// last one to the last attempt.
func pauses(run Run, system string) []interval {
	var ends []time.Duration
	var last time.Duration
	for _, op := range run.Operations {
		if op.System != system || op.Kind != Write {
			continue
		}
		last = max(last, op.End)
		if op.Outcome == Acknowledged {
			ends = append(ends, op.End)
		}
	}
	if len(ends) == 0 {
		return nil
	}
	slices.Sort(ends)
	var list []interval
	for i, end := range append(ends[1:], max(last, ends[len(ends)-1])) {
		list = append(list, interval{ends[i], end})
	}
	return list
}

// healthySince returns from when on everything was observed to be healthy: every member answered
// and was in sync, every pod was ready, and the clients of every route were served.
func healthySince(run Run) time.Duration {
	since := max(run.Injected, run.Healed)
	for _, s := range run.Samples {
		if s.Role == "" || s.System == Postgres && s.LagBytes > healthyLag {
			since = max(since, s.At)
		}
	}
	waiting := map[string]time.Duration{}
	ops := slices.Clone(run.Operations)
	slices.SortStableFunc(ops, func(a, b Operation) int { return cmp.Compare(a.End, b.End) })
	for _, op := range ops {
		if op.Outcome != Acknowledged {
			since = max(since, op.End)
			continue
		}
		if key := op.System + "/" + op.Route; op.End-waiting[key] > healthyPause {
			since = max(since, op.End)
		}
		waiting[op.System+"/"+op.Route] = op.End
	}
	return max(since, podsReadySince(run))
}

func podsReadySince(run Run) time.Duration {
	var since time.Duration
	latest := map[string]Pod{}
	for _, p := range run.Pods {
		if before, seen := latest[p.UID]; !seen || !before.Ready || !p.Ready {
			since = max(since, p.At)
		}
		latest[p.UID] = p
	}
	for _, p := range latest {
		if !p.Ready && !p.Gone {
			return run.Ended
		}
	}
	return since
}

// appErrors counts the requests that failed after recovery.
func appErrors(run Run) int {
	n := 0
	for _, op := range run.Operations {
		if op.System == App && run.Converged > 0 && op.Start > run.Converged && op.Outcome != Acknowledged {
			n++
		}
	}
	return n
}

// appRestarts counts restarted containers of the application, and pods that were replaced within
// one rollout. Restoring an earlier spec brings back the old revision, which counts as another
// rollout.
func appRestarts(run Run) int {
	n := 0
	latest, rollout := map[string]Pod{}, map[string]string{}
	for _, p := range run.Pods {
		if !p.App {
			continue
		}
		current, known := rollout[p.Component]
		before, seen := latest[p.UID]
		switch {
		case seen:
			n += int(max(p.Restarts-before.Restarts, 0))
		case known && p.Revision == current && p.At > run.Injected:
			n++
		}
		if !seen {
			rollout[p.Component] = p.Revision
		}
		latest[p.UID] = p
	}
	return n
}
