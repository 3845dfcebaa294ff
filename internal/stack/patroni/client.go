package patroni

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"

	"github.com/paws360/pawskind/internal/member/patronipod/rest"
)

// Call sends a request that changes something to a member's REST API. It tries the passwords in turn, because there
// are two during a rotation. If Patroni refuses, the error contains its response.
func (p *Prober) Call(
	ctx context.Context,
	namespace, member, method, path string,
	passwords []string,
	body any,
) error {
	answer, err := rest.Send(ctx, p.client(namespace), rest.Request{
		Method: method, URL: p.URL(namespace, member) + path, Passwords: passwords, Body: body,
	})
	if err != nil {
		return fmt.Errorf("request %s from %s: %w", path, member, err)
	}
	if answer.Status >= 300 {
		return &apiError{member, method, path, answer.Status, answer.Text}
	}
	return nil
}

// apiError is a response of Patroni's REST API with an error status.
type apiError struct {
	member, method, path string
	status               int
	text                 string
}

func (e *apiError) Error() string {
	return fmt.Sprintf("%s refuses %s %s: %d %s", e.member, e.method, e.path, e.status, e.text)
}

// IsBusy reports whether a member refused a request because it is doing such a thing already, or has done it.
func IsBusy(err error) bool {
	var e *apiError
	return errors.As(err, &e) && e.status == http.StatusServiceUnavailable
}

// noReplicaReachable reports whether a switchover failed because the leader reached no replica. That can pass: a
// member closes its API for a moment to read new certificates. The leader remains the leader (Patroni's api.py:
// poll_failover_result, is_failover_possible).
func noReplicaReachable(err error) bool {
	var e *apiError
	return errors.As(err, &e) &&
		(e.status == http.StatusServiceUnavailable || strings.Contains(e.text, "no good candidates"))
}

// Switchover transfers the leadership to the candidate or, if that is empty, to the replica that Patroni prefers. It
// returns when another member leads. Cancelling the context does not cancel the switchover. If the leader reaches no
// replica, the request is repeated up to two times, a second apart.
func (p *Prober) Switchover(ctx context.Context, namespace, leader, candidate string, passwords []string) error {
	body := map[string]string{"leader": leader}
	if candidate != "" {
		body["candidate"] = candidate
	}
	return retry.OnError(wait.Backoff{Steps: 3, Duration: p.retryDelay}, noReplicaReachable, func() error {
		return p.Call(ctx, namespace, leader, http.MethodPost, "/switchover", passwords, body)
	})
}

// Restart restarts a member's PostgreSQL, but not its pod, if a changed setting requires it. It returns when
// PostgreSQL runs again.
func (p *Prober) Restart(ctx context.Context, namespace, member string, passwords []string) error {
	return p.Call(ctx, namespace, member, http.MethodPost, "/restart", passwords, map[string]any{"restart_pending": true})
}

// Reinitialize makes a replica delete its data and copy the leader's.
func (p *Prober) Reinitialize(ctx context.Context, namespace, member string, passwords []string) error {
	return p.Call(ctx, namespace, member, http.MethodPost, "/reinitialize", passwords, map[string]any{"force": true})
}

// PatchConfig changes the dynamic configuration of the cluster. A nil value removes the key.
func (p *Prober) PatchConfig(
	ctx context.Context,
	namespace, member string,
	passwords []string,
	patch map[string]any,
) error {
	return p.Call(ctx, namespace, member, http.MethodPatch, "/config", passwords, patch)
}

// Wake makes a member run its HA loop now instead of after loop_wait.
func (p *Prober) Wake(ctx context.Context, namespace, member string, passwords []string) error {
	return p.PatchConfig(ctx, namespace, member, passwords, rest.Wake())
}

// ErrNoConfiguration is returned for a cluster that has just been bootstrapped: its
// leader has not written the dynamic configuration to etcd yet.
var ErrNoConfiguration = errors.New("the cluster has no dynamic configuration yet")

// Configuration fetches the dynamic configuration that is in use from a member.
// The error is ErrNoConfiguration while there is none.
func (p *Prober) Configuration(ctx context.Context, namespace, member string) (map[string]any, error) {
	status, data, err := p.get(ctx, namespace, member, "/config")
	if err != nil {
		return nil, fmt.Errorf("fetch Patroni configuration of %s: %w", member, err)
	}
	switch status {
	case http.StatusOK:
	case http.StatusBadGateway: // Patroni's api.py, do_GET_config: the cluster has no config key
		return nil, ErrNoConfiguration
	default:
		return nil, fmt.Errorf("fetch Patroni configuration of %s: HTTP status %d", member, status)
	}
	config := map[string]any{}
	if err := json.Unmarshal(data, &config); err != nil {
		return nil, fmt.Errorf("decode Patroni configuration of %s: %w", member, err)
	}
	return config, nil
}
