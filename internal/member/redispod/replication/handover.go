package replication

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/paws360/pawskind/internal/naming"
)

const (
	pollInterval = 100 * time.Millisecond
	// catchUpTimeout is how long replicas may take to catch up. Then the handover continues without the slow ones.
	catchUpTimeout = 5 * time.Second
	promoteTimeout = 12 * time.Second
	// failoverInterval is the time between two requests for a failover.
	failoverInterval = time.Second
	knownTimeout     = 6 * time.Second
	knownInterval    = 200 * time.Millisecond
)

// ErrNoSentinel is returned if no Sentinel answers.
var ErrNoSentinel = errors.New("no Sentinel answers")

// Handover transfers the role of a master that answers to one of its replicas. Nothing that it acknowledged is lost: it
// accepts no writes until the replicas have caught up and one is promoted.
type Handover struct {
	Master Client
	// Host is the host of the master.
	Host string
	// Server returns the client of a replica.
	Server func(host string) Client
	// Sentinels returns the Sentinels that exist now.
	Sentinels func(ctx context.Context) []Client
	// PauseTime is how long the master accepts no writes if nothing ends the pause.
	PauseTime time.Duration

	progress Progress
	replicas []string
	sentinel Client // promotes a replica: its own view of the offsets is too old to choose one earlier
}

// Pause makes the master accept no writes, and reports whether it is a master with replicas.
func (h *Handover) Pause(ctx context.Context) (bool, error) {
	_, paused := h.Master.Do(ctx, "client", "pause", strconv.FormatInt(h.PauseTime.Milliseconds(), 10), "WRITE")
	status, err := FetchStatus(ctx, h.Master)
	h.replicas = status.Replicas
	return status.Role == master && len(h.replicas) > 0, errors.Join(paused, err)
}

// Progress is how far the replicas are during a handover.
type Progress struct {
	// Attached replicas receive the replication stream. Synced is how many of them have all data.
	Attached, Synced int
	// Candidates is the number of replicas that the Sentinel could promote.
	Candidates int
}

// Complete reports whether every replica that could be promoted has all data.
func (p Progress) Complete() bool {
	return p.Attached > 0 && p.Synced == p.Attached && p.Candidates <= p.Synced
}

// CaughtUp reports whether every replica that could be promoted has all data. It asks the replicas, since the master's
// view of them is up to a second old.
func (h *Handover) CaughtUp(ctx context.Context) (bool, error) {
	status, err := FetchStatus(ctx, h.Master)
	if err != nil {
		return false, nil //nolint:nilerr // The master may answer the next time.
	}
	h.replicas, h.progress = status.Replicas, Progress{Attached: len(status.Replicas)}
	for _, replica := range each(h.replicas, func(host string) Status {
		replica, err := FetchStatus(ctx, h.Server(host))
		if err != nil {
			replica.Offset = -1
		}
		return replica
	}) {
		if replica.Offset >= status.Offset {
			h.progress.Synced++
		}
	}
	for _, sentinel := range h.Sentinels(ctx) {
		answer, err := AskSentinel(ctx, sentinel, "replicas")
		if err == nil {
			h.sentinel, h.progress.Candidates = sentinel, candidates(answer)
			return h.progress.Complete(), nil
		}
	}
	return false, ErrNoSentinel
}

// candidates counts the replicas that a Sentinel considers healthy in its answer to SENTINEL REPLICAS.
func candidates(answer any) int {
	rows, _ := answer.([]any)
	count := 0
	for _, row := range rows {
		if pairs(row)["flags"] == "slave" {
			count++
		}
	}
	return count
}

// AwaitCatchUp waits until the replicas have caught up. The error says how many have not after five seconds; the
// handover can continue without them.
func (h *Handover) AwaitCatchUp(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	if !poll(ctx, pollInterval, func() bool { done, _ := h.CaughtUp(ctx); return done }) {
		return fmt.Errorf("not every replica has caught up (%d of %d)", h.progress.Synced, h.progress.Attached)
	}
	return nil
}

// Promote makes Sentinel promote a replica, and the clients and the other replicas connect to the new master, whose
// host it returns. CaughtUp must have been called.
func (h *Handover) Promote(ctx context.Context) (string, error) {
	if h.sentinel == nil {
		return "", ErrNoSentinel
	}
	ctx, cancel := context.WithTimeout(ctx, promoteTimeout)
	defer cancel()
	var successor string
	var refused error
	for ctx.Err() == nil && successor == "" {
		if _, err := AskSentinel(ctx, h.sentinel, "failover"); err != nil {
			refused = err // such as NOGOODSLAVE, which can pass
		}
		round, done := context.WithTimeout(ctx, failoverInterval)
		poll(round, pollInterval, func() bool { successor = h.successor(round); return successor != "" })
		done()
	}
	if successor == "" {
		return "", errors.Join(errors.New("no replica took over"), refused)
	}
	h.stepDown(context.WithoutCancel(ctx), successor)
	return successor, nil
}

// successor returns the replica that has been promoted. It asks the replicas, because a Sentinel sees the promotion up
// to a second later.
func (h *Handover) successor(ctx context.Context) string {
	for i, promoted := range each(h.replicas, func(host string) bool { return IsMaster(ctx, h.Server(host)) }) {
		if promoted {
			return h.replicas[i]
		}
	}
	if announced := AnnouncedMaster(ctx, h.sentinel); announced != h.Host {
		return announced
	}
	return ""
}

// stepDown makes the clients and the other replicas connect to the new master, which accepts no writes without a
// replica. Sentinel would do that up to a second later, and corrects what fails here.
func (h *Handover) stepDown(ctx context.Context, successor string) {
	port := strconv.Itoa(naming.PortRedis)
	_, _ = h.Master.Do(ctx, "replicaof", successor, port)
	_, _ = h.Master.Do(ctx, "client", "kill", "type", "normal")
	each(h.replicas, func(host string) error {
		if host == successor {
			return nil
		}
		_, err := h.Server(host).Do(ctx, "replicaof", successor, port)
		return err
	})
}

// AwaitSentinels waits until most Sentinels know the new master. If the old one ended earlier, the failover could be
// lost.
func (h *Handover) AwaitSentinels(ctx context.Context, successor string, all int) {
	ctx, cancel := context.WithTimeout(ctx, knownTimeout)
	defer cancel()
	poll(ctx, knownInterval, func() bool {
		known := 0
		for _, announced := range each(h.Sentinels(ctx), func(s Client) string { return AnnouncedMaster(ctx, s) }) {
			if announced == successor {
				known++
			}
		}
		return known*2 > all
	})
}

// poll calls done until it returns true or the context ends, and returns its last result.
func poll(ctx context.Context, interval time.Duration, done func() bool) bool {
	for !done() {
		select {
		case <-ctx.Done():
			return false
		case <-time.After(interval):
		}
	}
	return true
}
