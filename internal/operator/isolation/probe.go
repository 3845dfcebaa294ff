package isolation

import (
	"context"
	"net"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/health"
)

const (
	// ForbiddenPort is a port of etcd that no policy opens for the operator. Only pods that collect metrics may reach it.
	ForbiddenPort = naming.PortEtcdMetrics
	// allowedPort is a port of etcd that the policies open for the operator.
	allowedPort = naming.PortEtcdClient

	dialTimeout = 2 * time.Second
	// cacheTime is how long a confirmed verdict is reused.
	cacheTime = 30 * time.Second
)

// Facts are the results of connections to one etcd member.
type Facts struct{ Allowed, Forbidden Outcome }

// Outcome is the result of a connection attempt.
type Outcome int

// Outcomes of a connection attempt. Failed includes a refusal.
const (
	Failed Outcome = iota
	Connected
	TimedOut
)

// Prober connects to an allowed and a forbidden port of the etcd members. It does so in the background, because a
// forbidden connection takes its whole timeout.
type Prober struct {
	// Off is set if the operator keeps no policies.
	Off  bool
	dial func(ctx context.Context, address string) Outcome
	now  func() time.Time

	mu     sync.Mutex
	states map[string]*state
}

// state is what the prober knows of one environment.
type state struct {
	verdict health.Isolation
	// due is the time of the next probe.
	due     time.Time
	probing bool
	// finding is the reason that all probes have found since the time since.
	finding string
	since   time.Time
}

// NewProber returns a prober that connects over the network.
func NewProber() *Prober { return &Prober{dial: dial, now: time.Now, states: map[string]*state{}} }

func dial(ctx context.Context, address string) Outcome {
	conn, err := (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, "tcp", address)
	switch {
	case err == nil:
		_ = conn.Close()
		return Connected
	case os.IsTimeout(err):
		return TimedOut
	}
	return Failed
}

// Verdict returns the last confirmed verdict, and starts a probe of the members if one is due. They are given by
// their IP addresses, because a network that blocks allowed connections also blocks DNS.
func (p *Prober) Verdict(ctx context.Context, namespace string, members []string) health.Isolation {
	if p.Off {
		return off
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.states[namespace]
	if s == nil {
		s = &state{verdict: unknown}
		p.states[namespace] = s
	}
	if !s.probing && !p.now().Before(s.due) {
		s.probing = true
		go func() { p.record(s, judge(p.probe(context.WithoutCancel(ctx), members))) }()
	}
	return s.verdict
}

// Forget drops what is known of an environment.
func (p *Prober) Forget(namespace string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.states, namespace)
}

func (p *Prober) probe(ctx context.Context, members []string) []Facts {
	facts := make([]Facts, len(members))
	var wg sync.WaitGroup
	for i, ip := range members {
		wg.Go(func() { facts[i].Allowed = p.dial(ctx, net.JoinHostPort(ip, strconv.Itoa(allowedPort))) })
		wg.Go(func() { facts[i].Forbidden = p.dial(ctx, net.JoinHostPort(ip, strconv.Itoa(ForbiddenPort))) })
	}
	wg.Wait()
	return facts
}

// record makes a finding the verdict once it has lasted long enough.
func (p *Prober) record(s *state, found health.Isolation) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := p.now()
	s.probing = false
	if found.Reason != s.finding {
		s.finding = found.Reason
		s.since = now
	}
	if now.Sub(s.since) < confirmTime[found.Reason] {
		return
	}
	s.verdict = found
	if found != unknown && found != blocked {
		s.due = now.Add(cacheTime)
	}
}
