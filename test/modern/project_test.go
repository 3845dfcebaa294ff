package modern

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// server answers each request with its variable GREETING.
const server = `use IO::Socket::INET;
$SIG{TERM} = sub { exit };
$server = IO::Socket::INET->new(Listen => 5, LocalPort => $ENV{PORT} || 8080, ReuseAddr => 1) or die $!;
while ($client = $server->accept) {
  sysread $client, $_, 9999;
  print $client "HTTP/1.0 200 OK\r\n\r\n", $ARGV[0] || $ENV{GREETING};
  close $client;
}
`

// dockerfile needs BuildKit, and copies the whole folder.
const dockerfile = `FROM debian:trixie-slim
COPY --chmod=755 . /app
CMD ["perl", "/app/server.pl", "%s"]
`

const composeFile = `services:
  web:
    build: .
    ports: ["8081:8080"]
    volumes: ["uploads:/uploads"]
    environment: {DATABASE_URL: "postgres://shop:secret@db/shop", REDIS_URL: "redis://cache"}
    depends_on: [db, cache]
  hello:
    image: ` + pulledImage + `
    ports: ["8082:8080"]
  db:
    image: postgres:17
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}
  cache:
    image: ` + moduleImage + `
volumes: {uploads: {}}
`

// Host ports of the built and of the pulled service.
const builtPort, pulledPort = 8081, 8082

// project is a Compose project with a built and a pulled service, in a folder of its user.
type project struct {
	user
	node string
}

func newProject(t *testing.T, u user, folder string) project {
	t.Helper()
	u.folder = folder
	p := project{u, filepath.Base(folder) + "-control-plane"}
	write(t, filepath.Join(folder, "server.pl"), server)
	write(t, filepath.Join(folder, "Dockerfile"), fmt.Sprintf(dockerfile, "built"))
	write(t, filepath.Join(folder, "compose.yaml"), composeFile)
	if u.credential != nil {
		mustRun(t, folder, "chown", "-R", "user:", ".")
	}
	require.Contains(t, p.pawskind(t, "init", "--yes"), "Added .local to .dockerignore")
	t.Cleanup(func() {
		if t.Failed() {
			out, _ := p.try(t, u.engine, "exec", p.node, "kubectl", "get", "pods", "--all-namespaces")
			t.Log(out)
		}
	})
	return p
}

// up starts the stack, and returns what the command printed.
func (p project) up(t *testing.T, flags ...string) string {
	t.Helper()
	out := p.pawskind(t, append([]string{"up", "--yes"}, flags...)...)
	require.Contains(t, out, "All services healthy")
	require.NotContains(t, out, "No image registry answers")
	require.NotContains(t, out, "was not started")
	serves(t, pulledPort, "pulled")
	return out
}

func serves(t *testing.T, port int, greeting string) {
	t.Helper()
	client := http.Client{Timeout: 5 * time.Second}
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		response, err := client.Get(fmt.Sprintf("http://127.0.0.1:%d", port))
		require.NoError(c, err)
		defer func() { _ = response.Body.Close() }()
		text, _ := io.ReadAll(response.Body)
		require.Equal(c, greeting, string(text))
	}, 2*time.Minute, 200*time.Millisecond)
}

// sql runs a statement as the apps' user.
func (p project) sql(t *testing.T, statement string) string {
	t.Helper()
	return strings.TrimSpace(p.pawskind(t, "psql", "--", "-Atc", statement))
}

func (p project) requireOrders(t *testing.T, want string) {
	t.Helper()
	require.Equal(t, want, p.sql(t, "SELECT string_agg(name, ' ' ORDER BY name) FROM orders"))
}

// workDay takes a project from its first start to a stopped cluster with the order "saved", and a snapshot of that.
func (p project) workDay(t *testing.T) {
	t.Helper()
	t.Log(p.up(t))
	serves(t, builtPort, "built")
	require.NotContains(t, p.run(t, p.engine, "exec", p.node, "ctr", "--namespace=k8s.io", "images", "check",
		"name~=registry.k8s.io"), "incomplete", "the node has Kubernetes' own layers")
	p.run(t, p.engine, "build", "--quiet", ".") // the user's own build does not meet the data

	p.sql(t, "CREATE TABLE orders AS SELECT 'saved' AS name")
	p.pawskind(t, "drill", "leader-kill", "--yes")
	p.develop(t)

	p.pawskind(t, "snapshot", "save", "morning")
	p.sql(t, "INSERT INTO orders VALUES ('later')")
	p.pawskind(t, "snapshot", "restore", "morning", "--yes")
	p.requireOrders(t, "saved")

	p.pawskind(t, "stop")
}

// develop runs the built service on the machine, and then rebuilds its image.
func (p project) develop(t *testing.T) {
	t.Helper()
	dev := p.command("pawskind", "dev", "web", "--", "perl", "server.pl", "here")
	dev.Stdout, dev.Stderr = t.Output(), t.Output()
	require.NoError(t, dev.Start())
	defer func() { _ = dev.Process.Kill() }()
	serves(t, builtPort, "here")
	require.NoError(t, dev.Process.Signal(syscall.SIGINT))
	_ = dev.Wait() // its status says that it was interrupted

	require.NoError(t, os.WriteFile(filepath.Join(p.folder, "Dockerfile"), fmt.Appendf(nil, dockerfile, "rebuilt"), 0o644))
	p.pawskind(t, "rebuild", "web")
	serves(t, builtPort, "rebuilt")
}

// remove deletes the cluster, the snapshots and the data.
func (p project) remove(t *testing.T) {
	t.Helper()
	p.pawskind(t, "down")
	snapshots, _ := filepath.Glob(filepath.Join(p.folder, ".local/data/.snapshots/*/[^.]*"))
	for _, folder := range snapshots {
		p.pawskind(t, "snapshot", "delete", filepath.Base(folder))
	}
	p.pawskind(t, "reset", "--confirm", "yes-delete-all-data")
	left, err := os.ReadDir(filepath.Join(p.folder, ".local/data"))
	require.NoError(t, err)
	require.Empty(t, left)
	require.NotContains(t, p.run(t, p.engine, "volume", "ls"), "pawskind-")
	require.Empty(t, p.run(t, p.engine, "ps", "--all", "--quiet"))
}
