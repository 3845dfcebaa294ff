package observer

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// How often members are probed, from the start of one probe to the start of the next. The longest delay until a
// change is reported is RestInterval plus one probe of at most MemberTimeout. That is more than a second below the 5
// s of addendum §5, as a reserve for slow machines.
const (
	// BusyInterval applies while something changes, is not healthy, or has a fault; RestInterval otherwise.
	BusyInterval = 700 * time.Millisecond
	RestInterval = 1500 * time.Millisecond
	// minPause is the shortest time between two probes.
	minPause = 100 * time.Millisecond
	// busyAfterChange is how long BusyInterval applies after a change.
	busyAfterChange = 10 * time.Second
)

// Watcher probes environments repeatedly, with one goroutine for each, and triggers the reconciler when a verdict
// changes.
type Watcher struct {
	observer *Observer
	events   chan event.GenericEvent

	mu    sync.Mutex
	loops map[types.NamespacedName]*loop
}

type loop struct {
	cancel context.CancelFunc
	now    chan struct{} // requests a probe without delay
	mu     sync.Mutex
	env    *v1alpha1.PawsEnvironment
	latest *Snapshot
}

// NewWatcher returns a watcher that uses the given observer.
func NewWatcher(o *Observer) *Watcher {
	return &Watcher{observer: o, events: make(chan event.GenericEvent, 64), loops: map[types.NamespacedName]*loop{}}
}

// Events returns the events that trigger the reconciler.
func (w *Watcher) Events() <-chan event.GenericEvent { return w.events }

// Follow starts to watch the environment, or updates the watched spec. A changed spec is probed without delay. It
// returns the latest snapshot, or nil before the first.
func (w *Watcher) Follow(ctx context.Context, env *v1alpha1.PawsEnvironment) *Snapshot {
	key := client.ObjectKeyFromObject(env)
	w.mu.Lock()
	defer w.mu.Unlock()
	l, ok := w.loops[key]
	if !ok {
		loopCtx, cancel := context.WithCancel(context.WithoutCancel(ctx))
		l = &loop{cancel: cancel, now: make(chan struct{}, 1), env: env.DeepCopy()}
		w.loops[key] = l
		go w.run(loopCtx, l)
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.env.Generation != env.Generation || l.env.UID != env.UID {
		l.probeNow()
	}
	l.env = env.DeepCopy()
	return l.latest
}

// Latest returns the latest snapshot of the environment, or nil if there is none.
func (w *Watcher) Latest(key types.NamespacedName) *Snapshot {
	w.mu.Lock()
	defer w.mu.Unlock()
	l, ok := w.loops[key]
	if !ok {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.latest
}

// ProbeNow probes the environment without delay.
func (w *Watcher) ProbeNow(key types.NamespacedName) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if l, ok := w.loops[key]; ok {
		l.probeNow()
	}
}

// Forget stops watching an environment.
func (w *Watcher) Forget(key types.NamespacedName) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if l, ok := w.loops[key]; ok {
		l.cancel()
		delete(w.loops, key)
	}
}

func (l *loop) environment() *v1alpha1.PawsEnvironment {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.env
}

func (l *loop) probeNow() {
	select {
	case l.now <- struct{}{}:
	default:
	}
}

func (w *Watcher) run(ctx context.Context, l *loop) {
	logger := log.FromContext(ctx)
	var seen string
	var memory parityMemory
	var apps appMemory
	changed := time.Now()
	go w.observer.watchClock(ctx, l.environment)
	for ctx.Err() == nil {
		env := l.environment()
		began := time.Now()
		snapshot, err := w.observer.probe(ctx, env, func() ([]health.Component, error) {
			return apps.latest(env, func() ([]health.Component, error) { return w.observer.probeApps(ctx, env) })
		})
		snapshot.Parity = memory.latest(ctx, w.observer, env)
		if err != nil {
			logger.Error(err, "failed to probe the members")
		} else {
			l.mu.Lock()
			l.latest = &snapshot
			l.mu.Unlock()
			if digest := digest(snapshot); digest != seen {
				seen, changed = digest, time.Now()
				select {
				case w.events <- event.GenericEvent{Object: env}:
				case <-ctx.Done():
				}
			}
		}
		interval := RestInterval
		if err != nil || apps.pending() || busy(env, snapshot, time.Since(changed)) {
			interval = BusyInterval
		}
		select {
		case <-ctx.Done():
		case <-l.now:
			changed = time.Now()
		case <-time.After(pause(interval, time.Since(began))):
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	w.observer.Forget(context.WithoutCancel(ctx), l.env)
}

// busy reports whether more changes are likely: something has changed recently, is not healthy, or has a fault.
func busy(env *v1alpha1.PawsEnvironment, s Snapshot, unchanged time.Duration) bool {
	return unchanged < busyAfterChange || s.Report.Overall != v1alpha1.Healthy || len(env.Spec.Chaos) > 0
}

// pause returns the time to wait after a probe that took so long.
func pause(interval, took time.Duration) time.Duration { return max(interval-took, minPause) }

// digest returns the parts of a snapshot that the reconciler reacts to: verdicts, but no numbers that change with every
// probe.
func digest(s Snapshot) string {
	r := s.Report
	status := StatusMembers(r)
	membership := s.Etcd.Membership
	for i := range status {
		status[i].Message = ""
	}
	var pending []string // healthy members that need a restart
	for _, m := range s.Postgres.Members {
		if m.PendingRestart {
			pending = append(pending, m.Name)
		}
	}
	var cutOff []string // replicas that may have to be copied again
	for _, m := range patroni.Disconnected(s.Postgres) {
		cutOff = append(cutOff, m.Name)
	}
	fragmented := etcd.Fragmented(int32(len(s.Etcd.Members)), s.Etcd)
	reasons := map[string]string{}
	for _, c := range r.Components {
		reasons[c.Name] = string(c.Health) + c.Reason
	}
	text, _ := json.Marshal(
		[]any{status, reasons, r.Leader, r.RedisMaster, r.Synchronous.Reason, r.Failover, r.Isolation.Reason, membership,
			pending, cutOff, fragmented, etcd.Full(s.Etcd), parityDigest(s.Parity)},
	)
	return string(text)
}

// StatusMembers converts the members' verdicts for the status, with classes instead of exact lags.
func StatusMembers(r health.Report) []v1alpha1.MemberStatus {
	var list []v1alpha1.MemberStatus
	for _, c := range r.Components {
		for _, m := range c.Members {
			status := v1alpha1.MemberStatus{
				Component: m.Component,
				Name:      m.Name,
				Role:      m.Role,
				Version:   m.Version,
				Health:    m.Health,
				Message:   m.Message,
			}
			if m.LagSeconds != nil {
				status.Lag = health.LagClass(*m.LagSeconds)
			}
			list = append(list, status)
		}
	}
	return list
}
