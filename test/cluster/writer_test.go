package cluster

import (
	"bufio"
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
)

// writes inserts numbers through the Service of the leader, and prints each that was acknowledged.
const writes = `export PGHOST=patroni-leader PGUSER=paws360 PGDATABASE=paws360 PGCONNECT_TIMEOUT=3
psql -qc 'CREATE TABLE IF NOT EXISTS written (n int)'
for ((n = 1; ; n++)); do
  timeout 10 psql -qc "INSERT INTO written VALUES ($n)" 2>/dev/null && echo "$n"
done`

// writer is a client that writes all the time.
type writer struct {
	end          context.CancelFunc
	mu           sync.Mutex
	acknowledged []string
}

// write starts a client in a pod of the control plane's node, which stays.
func (k other) write(t *testing.T) *writer {
	t.Helper()
	ctx, end := context.WithCancel(t.Context())
	w := &writer{end: end}
	command := k.command(ctx, k.client(t, writes)...)
	out, err := command.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, command.Start())
	go func() {
		for lines := bufio.NewScanner(out); lines.Scan(); {
			w.mu.Lock()
			w.acknowledged = append(w.acknowledged, lines.Text())
			w.mu.Unlock()
		}
		_ = command.Wait()
	}()
	w.requireProgress(t, "at the start")
	return w
}

// client returns the arguments that run a script in a member of PostgreSQL, with the app's password.
func (k other) client(t *testing.T, script string) []string {
	t.Helper()
	pod := k.run(t, "-n", "paws360", "get", "pods", "-l", "paws360.io/component=postgres", "--field-selector",
		"spec.nodeName="+cluster.ControlPlane(name), "-o", "jsonpath={.items[0].metadata.name}")
	password := k.run(t, "-n", "paws360", "get", "secret", "paws360-credentials", "-o",
		`go-template={{.data.POSTGRES_APP_PASSWORD | base64decode}}`)
	return []string{"-n", "paws360", "exec", pod, "--", "env", "PGPASSWORD=" + password, "bash", "-c", script}
}

func (k other) psql(t *testing.T, statement string) string {
	t.Helper()
	return k.run(t, k.client(t, fmt.Sprintf("psql -h patroni-leader -U paws360 paws360 -qtAc %q", statement))...)
}

func (w *writer) count() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.acknowledged)
}

// requireProgress waits for further acknowledged writes.
func (w *writer) requireProgress(t *testing.T, when string) {
	t.Helper()
	before := w.count()
	start := time.Now()
	require.Eventually(t, func() bool { return w.count() > before+5 }, 2*time.Minute, 100*time.Millisecond, when)
	t.Logf("writes %s: after %.1f s", when, time.Since(start).Seconds())
}

func (w *writer) stop(t *testing.T) []string {
	t.Helper()
	w.end()
	w.mu.Lock()
	defer w.mu.Unlock()
	return append([]string{}, w.acknowledged...)
}
