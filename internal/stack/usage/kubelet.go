package usage

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

const (
	interval    = 20 * time.Second
	kubeletPort = "10250"
	tokenFile   = "/var/run/secrets/kubernetes.io/serviceaccount/token"
)

// Monitor watches the use of a node and its pods. Other changes to its result than new warnings are not reported.
type Monitor struct {
	// Host is the node's address.
	Host string
	Now  func() time.Time
	// Changed gets an event when the lasting warnings change.
	Changed chan event.GenericEvent

	lasting  Lasting
	mu       sync.Mutex
	warnings []Warning
}

// NeedLeaderElection returns false: every node has its own monitor.
func (m *Monitor) NeedLeaderElection() bool { return false }

// Pressure returns the lasting warnings about the node and about the pods of a namespace.
func (m *Monitor) Pressure(namespace string) []string {
	m.mu.Lock()
	defer m.mu.Unlock()
	var list []string
	for _, w := range m.warnings {
		if w.Namespace == "" || w.Namespace == namespace {
			list = append(list, w.String())
		}
	}
	return list
}

// Start monitors until the context ends.
func (m *Monitor) Start(ctx context.Context) error {
	// The kubelet signs its certificate itself. The connection does not leave the node.
	client := &http.Client{
		Timeout:   10 * time.Second,
		Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}, //nolint:gosec // see above
	}
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for failed := false; ; {
		node, err := m.fetch(ctx, client)
		if err != nil && !failed && ctx.Err() == nil {
			log.FromContext(ctx).Info("the use of resources is not known", "error", err.Error())
		}
		failed = err != nil
		if err == nil {
			m.update(m.lasting.Filter(m.Now(), node.Warnings()))
		}
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		}
	}
}

func (m *Monitor) fetch(ctx context.Context, client *http.Client) (Node, error) {
	token, err := os.ReadFile(tokenFile)
	if err != nil {
		return Node{}, fmt.Errorf("read the service account's token: %w", err)
	}
	url := "https://" + net.JoinHostPort(m.Host, kubeletPort) + "/stats/summary"
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return Node{}, err
	}
	request.Header.Set("Authorization", "Bearer "+string(token))
	response, err := client.Do(request)
	if err != nil {
		return Node{}, fmt.Errorf("ask the kubelet: %w", err)
	}
	defer func() { _ = response.Body.Close() }()
	content, err := io.ReadAll(response.Body)
	if err != nil {
		return Node{}, fmt.Errorf("ask the kubelet: %w", err)
	}
	if response.StatusCode != http.StatusOK {
		return Node{}, fmt.Errorf("ask the kubelet: %s", response.Status)
	}
	return Read(content)
}

// update stores the warnings. A changed percentage alone is no change.
func (m *Monitor) update(warnings []Warning) {
	m.mu.Lock()
	changed := len(warnings) != len(m.warnings)
	for i := 0; !changed && i < len(warnings); i++ {
		a, b := warnings[i], m.warnings[i]
		changed = a.Namespace != b.Namespace || a.Object != b.Object || a.Resource != b.Resource
	}
	if changed {
		m.warnings = warnings
	}
	m.mu.Unlock()
	if changed {
		select {
		case m.Changed <- event.GenericEvent{Object: &corev1.Node{}}:
		default: // the last event is not handled yet
		}
	}
}
