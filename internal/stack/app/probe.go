package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/health"
)

// Target is one pod to probe.
type Target struct {
	Pod string
	IP  string
	// Waiting is why the container does not run, such as CrashLoopBackOff, or will not run for long.
	Waiting string
	// Ready is the pod's own readiness.
	Ready bool
	// Finished is set if the app has done its work and will not start again.
	Finished bool
}

// PodFacts are the results of probing one pod.
type PodFacts struct {
	Pod     string
	Waiting string
	Ready   bool
	// Finished is set if the app has done its work and will not start again.
	Finished bool
	// Err is why the probe failed; empty on success.
	Err      string
	Code     int
	Duration time.Duration
	// Status and Dependencies are the app's own report on itself and its dependencies. They are empty if the
	// answer is not JSON in the form of Spring Boot or of NFR-OBS-004.
	Status       string
	Dependencies map[string]string
}

// Prober requests the health of apps. It reuses connections.
type Prober struct{ client *http.Client }

// NewProber returns a prober. It follows redirects only to the same address: otherwise an app could make the operator
// send requests to addresses that the app itself cannot reach.
func NewProber() *Prober {
	return &Prober{client: &http.Client{
		Transport: &http.Transport{MaxIdleConnsPerHost: 1, IdleConnTimeout: time.Minute},
		CheckRedirect: func(next *http.Request, before []*http.Request) error {
			if next.URL.Scheme != "http" || next.URL.Host != before[0].URL.Host || len(before) > 3 {
				return http.ErrUseLastResponse
			}
			return nil
		},
	}}
}

// Probe probes all pods of the app in parallel, each with the given timeout.
func (p *Prober) Probe(ctx context.Context, app v1alpha1.AppSpec, targets []Target, timeout time.Duration) []PodFacts {
	facts := make([]PodFacts, len(targets))
	var wg sync.WaitGroup
	for i, t := range targets {
		wg.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			facts[i] = p.probePod(ctx, app, t)
		})
	}
	wg.Wait()
	return facts
}

func (p *Prober) probePod(ctx context.Context, app v1alpha1.AppSpec, t Target) PodFacts {
	facts := PodFacts{Pod: t.Pod, Waiting: t.Waiting, Ready: t.Ready, Finished: t.Finished}
	if app.Once || t.Finished {
		return facts
	}
	if t.Waiting != "" || t.IP == "" {
		facts.Err = "container not running"
		return facts
	}
	if app.Health.Path == HealthProcess {
		facts.Code = http.StatusOK
		return facts
	}
	if app.Health.Path == HealthTCP {
		return probeTCP(ctx, facts, fmt.Sprintf("%s:%d", t.IP, app.Port))
	}
	request, err := http.NewRequestWithContext(
		ctx,
		http.MethodGet,
		fmt.Sprintf("http://%s:%d%s", t.IP, app.Port, app.Health.Path),
		nil,
	)
	if err != nil {
		facts.Err = err.Error()
		return facts
	}
	request.Header.Set(traceHeader, notTraced)
	start := time.Now()
	response, err := p.client.Do(request)
	if err != nil {
		facts.Err = "does not answer"
		if !errors.Is(err, context.DeadlineExceeded) {
			facts.Err = errors.Unwrap(err).Error()
		}
		return facts
	}
	defer func() { _ = response.Body.Close() }()
	body, _ := io.ReadAll(io.LimitReader(response.Body, 64<<10))
	facts.Code, facts.Duration = response.StatusCode, time.Since(start)
	facts.Status, facts.Dependencies = parse(body)
	return facts
}

// NoConnections begins the message about an app that does not listen where its clients expect it.
const NoConnections = "accepts no connections at port"

// probeTCP checks that the app's port accepts connections.
func probeTCP(ctx context.Context, facts PodFacts, address string) PodFacts {
	start := time.Now()
	var dialer net.Dialer
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		facts.Err = NoConnections + " " + address[strings.LastIndex(address, ":")+1:]
		return facts
	}
	_ = conn.Close()
	facts.Code, facts.Duration = http.StatusOK, time.Since(start)
	return facts
}

// parse decodes {"status":..., "components"|"dependencies": {name: {"status":...}}}.
func parse(body []byte) (status string, dependencies map[string]string) {
	type part struct {
		Status string `json:"status"`
	}
	var answer struct {
		Status       string          `json:"status"`
		Components   map[string]part `json:"components"`
		Dependencies map[string]part `json:"dependencies"`
	}
	if json.Unmarshal(body, &answer) != nil {
		return "", nil
	}
	dependencies = map[string]string{}
	for _, parts := range []map[string]part{answer.Components, answer.Dependencies} {
		for name, p := range parts {
			dependencies[health.Excerpt(name, health.MaxForeign)] = health.Excerpt(p.Status, health.MaxForeign)
		}
	}
	return health.Excerpt(answer.Status, health.MaxForeign), dependencies
}
