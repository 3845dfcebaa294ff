package defects

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/result"
	"github.com/paws360/pawskind/test/slice"
)

const onlyADatabase = `services:
  db:
    image: postgres:17
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: shop-secret}
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
`

// serve compiles the Go app in the project's folder, and runs it on this machine until stop is called.
func (p *project) serve(t *testing.T, databasePort string) (stop func()) {
	t.Helper()
	build := exec.Command("go", "build", "-mod=mod", "-o", "server", ".")
	build.Dir = p.folder
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	server := exec.Command("./server")
	server.Dir = p.folder
	server.Env = []string{"DATABASE_URL=postgres://shop:shop-secret@localhost:" + databasePort + "/shop"}
	require.NoError(t, server.Start())
	stop = sync.OnceFunc(func() { _, _ = server.Process.Kill(), server.Wait() })
	t.Cleanup(stop)
	require.Eventually(t, func() bool {
		conn, err := net.Dial("tcp", "localhost:3000")
		return err == nil && conn.Close() == nil
	}, time.Minute, 100*time.Millisecond)
	return stop
}

// The Compose file has only a database, and the developer starts the server. pawskind knows nothing but its port.
func TestServerOnThisMachine_IsRecordedAndJudged(t *testing.T) {
	slice.Of(t, "host-server")
	const source, name = "testdata/logins/go", "localhost:3000"
	p := newProject(t, source)
	p.write(t, "compose.yaml", onlyADatabase)
	p.write(t, "pawskind.yaml", "compose: compose.yaml\n")
	p.run(t, 0, "up")
	flags := []string{"--server", "3000", "--kind", "reset", "--kind", "lost-reply", "--kind", "switchover"}
	out, _ := p.command("drill", "record", "--server", "3000").CombinedOutput()
	require.Contains(t, string(out), "nothing listens at "+name)

	stop := p.serve(t, "15534")
	saved := p.record(t, "http://localhost:13000", filepath.Join(source, "steps.yaml"), "--server", "3000")
	require.Contains(t, saved, "Next: pawskind drill app --server 3000")
	out, _ = p.command("drill", "app").CombinedOutput()
	require.Contains(t, string(out), "add --server PORT", "a file alone sends nothing to a port of this machine")
	correct := p.drill(t, flags...).App(name)
	require.NotEqual(t, result.Void, correct.Verdict)
	require.Positive(t, correct.Stored)
	for _, f := range correct.Findings {
		require.Equal(t, result.DeadConnection, f.Kind, "only that is true of a pool that does not test its connections")
	}

	stop()
	planted, err := os.ReadFile(filepath.Join(source, "planted/tasks.go"))
	require.NoError(t, err)
	p.write(t, "tasks.go", string(planted))
	stop = p.serve(t, "15534")
	found := p.drill(t, flags...).App(name)
	require.Contains(t, findingsOf(found), "lost ignored-error")
	require.Contains(t, found.Findings[0].Repeat, "--server 3000")

	p.onProgress = func(text string) {
		if strings.Contains(text, "switchover") {
			stop()
		}
	}
	verdict := p.drill(t, "--server", "3000", "--kind", "switchover").Verdict
	require.NotEqual(t, result.Passed, verdict, "the server has ended")
}
