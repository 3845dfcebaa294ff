package e2e

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TC-006: up reports a port that is in use before it creates anything.
func TestTC006PortConflict(t *testing.T) {
	in(t, apart)
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", postgresPort))
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	r := pawskind(t, "up", "--yes")
	require.Equal(t, 3, r.code, r.all())
	require.Contains(t, r.all(), "ERR_NET_001")
	require.Contains(t, r.all(), fmt.Sprintf("Port %d required for PostgreSQL is already in use", postgresPort))
	require.Contains(t, r.all(), fmt.Sprint(os.Getpid()), "the message names the process that uses the port")
	require.False(t, clusterExists(t), "nothing was created")
}

// TC-022, FR-024: up reports an invalid configuration before it creates anything.
func TestWrongConfigurationIsRefusedWithItsLine(t *testing.T) {
	in(t, apart)
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "pawskind.yaml"), []byte("name: x\nnoodles: 3\n"), 0o644))
	r := command(t, folder, nil, filepath.Join(checkout, "bin/pawskind"), "up")
	require.Equal(t, 2, r.code, r.all())
	require.Contains(t, r.all(), "noodles")
	require.Contains(t, r.all(), "2", "the message has the line number")
}

// FR-006: an interrupted start exits with 130, and the next one continues.
func TestInterruptedStart(t *testing.T) {
	in(t, apart, "data")
	defer ok(t, "reset", "--confirm", "yes-delete-all-data")
	for _, moment := range []string{"creating the cluster", "applying the environment"} {
		t.Run(moment, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
			defer cancel()
			c := exec.CommandContext(ctx, filepath.Join(checkout, "bin/pawskind"), "up", "--yes")
			c.Dir = home
			output := &watchedOutput{word: moment, seen: make(chan struct{})}
			c.Stdout, c.Stderr = output, output
			require.NoError(t, c.Start())
			ended := make(chan error, 1)
			go func() { ended <- c.Wait() }()
			select {
			case <-output.seen:
			case <-ended: //nolint:errcheck // the test fails in any case
				t.Fatalf("'up' ended before it printed %q:\n%s", moment, output)
			}
			require.NoError(t, c.Process.Signal(syscall.SIGINT))
			<-ended //nolint:errcheck // the exit status is checked below
			require.Equal(t, 130, c.ProcessState.ExitCode(), output.String())
			require.Contains(t, output.String(), "ERR_CLI_004")
		})
	}
	require.Contains(t, ok(t, "up", "--yes").all(), "All services healthy")
}

// TC-023: a start that cannot succeed names the member and the cause, and removes what it created. The tests' stack
// has the same name, so its start shows that nothing is in the way.
func TestTC023FailedStart(t *testing.T) {
	in(t, apart, "workday")
	folder := filepath.Join(home, "broken") // a project without apps
	require.NoError(t, os.Mkdir(folder, 0o755))
	file := filepath.Join(folder, "environment.yaml")
	require.NoError(t, os.WriteFile(filepath.Join(folder, "pawskind.yaml"),
		[]byte("name: "+clusterName+"\nports: auto\n"), 0o644))
	require.NoError(t, os.WriteFile(file, []byte(fmt.Sprintf(`
apiVersion: paws360.io/v1alpha1
kind: PawsEnvironment
metadata: {name: paws360}
spec:
  etcd: {replicas: 3, image: "localhost/pawskind/nowhere:%d"}
`, os.Getpid())), 0o644))
	r := command(t, folder, nil, filepath.Join(checkout, "bin/pawskind"),
		"up", "--yes", "--environment", file, "--timeout", "3m")
	require.Contains(t, []int{1, 5}, r.code, r.all())
	require.Contains(t, r.all(), "etcd-")
	require.True(t, strings.Contains(r.all(), "ImagePull") || strings.Contains(r.all(), "ErrImage"), r.all())
	require.False(t, clusterExists(t), "the failed start removes its cluster")
}

// TC-001: one command creates the cluster and waits until everything is healthy.
func TestTC001CleanStart(t *testing.T) {
	in(t, reads)
	t.Log(shared.firstStart.all())
	measured(t, "start with images present", shared.firstStart.took.Seconds())
	require.Contains(t, shared.firstStart.all(), "All services healthy")
	for line := range strings.Lines(shared.firstStart.all()) {
		require.False(t, strings.Contains(line, "ERR_") && !strings.Contains(line, "WARNING"), line)
	}
}

// up does not restart pods of a healthy environment.
func TestUpOnARunningStackChangesNothing(t *testing.T) {
	in(t, reads)
	before := podIDs(t)
	ok(t, "up", "--yes")
	require.Equal(t, before, podIDs(t))
}

// watchedOutput collects the output of a command and closes seen when a word appears.
type watchedOutput struct {
	word string
	seen chan struct{}

	mu    sync.Mutex
	text  bytes.Buffer
	found bool
}

func (w *watchedOutput) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	n, err := w.text.Write(p)
	if !w.found && strings.Contains(strings.ToLower(w.text.String()), w.word) {
		w.found = true
		close(w.seen)
	}
	return n, err
}

func (w *watchedOutput) String() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.text.String()
}
