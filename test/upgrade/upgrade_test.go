// Package upgrade starts the stack of each release, updates it with the present program while clients write, and reads
// everything back. Run it with make test-upgrade.
package upgrade

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/secrets"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pki"
	"github.com/paws360/pawskind/test/leftover"
	"github.com/paws360/pawskind/test/slice"
)

// releases are the commits that users had.
var releases = []string{"928f591", "b9cb039", "9042965", "6bee3c8"}

const cluster = "pawskind-test-upgrade"

func TestEachRelease_KeepsItsDataAndItsCluster(t *testing.T) {
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	for _, commit := range releases {
		t.Run(commit, func(t *testing.T) {
			slice.Of(t, "from-"+commit)
			leftover.Claim("docker", cluster)
			old, program := buildRelease(t, root, commit), filepath.Join(root, "bin", "pawskind")
			t.Run("sample apps", func(t *testing.T) { updateSampleApps(t, old, program) })
			if commit != releases[0] { // it reads no Compose file
				t.Run("compose", func(t *testing.T) { updateCompose(t, commit, filepath.Join(old, "bin/pawskind"), program) })
			}
		})
	}
}

// buildRelease returns a checkout of a release with its programs. It compiles no third-party code a second time.
func buildRelease(t *testing.T, root, commit string) string {
	old := filepath.Join(t.TempDir(), "pawskind")
	run(t, root, "git", "clone", "--shared", "--no-checkout", root, old)
	run(t, old, "git", "checkout", "--detach", commit)
	if commit == releases[0] { // it has the same versions of these programs as later releases, with older libraries
		for _, program := range []string{"kubernetes", "etcd", "coredns", "containerd"} {
			run(t, old, "git", "checkout", releases[1], "--", "hack/nodeimage/modules/"+program)
		}
	}
	run(t, old, "make", "build", "COMPILE=") // keeps this checkout's GOFLAGS, and so its build cache
	return old
}

func updateSampleApps(t *testing.T, old, program string) {
	name := "--name=" + cluster
	t.Cleanup(func() { run(t, old, program, "reset", name, "--confirm", "yes-delete-all-data") })
	run(t, old, "bin/pawskind", "up", name, "--yes")
	kubectl(t, old, "create", "configmap", "of-the-user", "--from-literal=a=1")
	redis(t, old, "SET", "key", "value")

	w := startWriter(t, old)
	run(t, old, program, "up", name)
	written := w.stop()
	require.NotEmpty(t, written)
	require.Equal(t, written, w.read(t), "every acknowledged row")
	require.Contains(t, redis(t, old, "GET", "key"), "value")
	require.Contains(t, kubectl(t, old, "get", "configmap", "of-the-user", "-o", "name"), "of-the-user")
	require.NotContains(t, kubectl(t, old, "get", "secrets", "--all-namespaces", "-o", "name"), "bootstrap-token")

	run(t, old, program, "stop", name)
	run(t, old, program, "up", name)
	run(t, old, program, "down", name)
	run(t, old, program, "up", name)
	require.Equal(t, written, w.read(t), "every acknowledged row, in a new cluster")
}

// writer inserts rows one by one and remembers those that were acknowledged.
type writer struct {
	config *pgx.ConnConfig
	rows   []int
	cancel context.CancelFunc
	done   chan struct{}
}

func startWriter(t *testing.T, project string) *writer {
	t.Helper()
	values, err := secrets.Read(filepath.Join(project, ".local", "secrets.env"))
	require.NoError(t, err)
	config, err := pgx.ParseConfig("host=localhost port=5432 user=postgres dbname=postgres connect_timeout=5")
	require.NoError(t, err)
	config.Password = values[naming.KeyPostgresPassword]
	config.TLSConfig, config.Fallbacks = pki.TrustFile("localhost", filepath.Join(project, ".local", "ca.crt")), nil
	w := &writer{config: config, done: make(chan struct{})}
	connection, err := pgx.ConnectConfig(t.Context(), config)
	require.NoError(t, err)
	_, err = connection.Exec(t.Context(), "CREATE TABLE upgrade (n int PRIMARY KEY)")
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	w.cancel = cancel
	go w.run(ctx, connection)
	return w
}

func (w *writer) run(ctx context.Context, connection *pgx.Conn) {
	defer close(w.done)
	for n := 1; ctx.Err() == nil; n++ {
		if connection == nil || connection.IsClosed() {
			connection, _ = pgx.ConnectConfig(ctx, w.config) // the next round tries again
		}
		if connection != nil {
			if _, err := connection.Exec(ctx, "INSERT INTO upgrade VALUES ($1)", n); err == nil {
				w.rows = append(w.rows, n)
			}
		}
		select {
		case <-ctx.Done():
		case <-time.After(20 * time.Millisecond):
		}
	}
}

func (w *writer) stop() []int {
	w.cancel()
	<-w.done
	return w.rows
}

// read returns those of the acknowledged rows that exist. A row whose acknowledgement was lost can exist, too.
func (w *writer) read(t *testing.T) []int {
	t.Helper()
	connection, err := pgx.ConnectConfig(t.Context(), w.config)
	require.NoError(t, err)
	defer func() { _ = connection.Close(context.WithoutCancel(t.Context())) }()
	rows, err := connection.Query(t.Context(), "SELECT n FROM upgrade WHERE n = ANY($1) ORDER BY n", w.rows)
	require.NoError(t, err)
	found, err := pgx.CollectRows(rows, pgx.RowTo[int])
	require.NoError(t, err)
	return found
}

func redis(t *testing.T, project string, command ...string) string {
	t.Helper()
	values, err := secrets.Read(filepath.Join(project, ".local", "secrets.env"))
	require.NoError(t, err)
	script := fmt.Sprintf("REDISCLI_AUTH=%s redis-cli -h redis-master --user paws360 %s",
		values[naming.KeyRedisPassword], strings.Join(command, " "))
	return kubectl(t, project, "exec", "redis-1", "--", "sh", "-c", script)
}

func kubectl(t *testing.T, project string, args ...string) string {
	t.Helper()
	return run(t, project, "docker", append([]string{
		"exec", cluster + "-control-plane",
		"kubectl", "--kubeconfig=/etc/kubernetes/admin.conf", "--namespace=paws360",
	}, args...)...)
}

// run runs a program and returns its output.
func run(t *testing.T, folder, program string, args ...string) string {
	t.Helper()
	command := exec.Command(program, args...)
	command.Dir = folder
	command.Env = append(os.Environ(), "PAWSKIND_CONFIG="+filepath.Join(folder, "pawskind.yaml"))
	out, err := command.CombinedOutput()
	require.NoError(t, err, "%s %s: %s", program, strings.Join(args, " "), out)
	return string(out)
}
