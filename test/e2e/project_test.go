package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	shopCluster = "pawskind-e2e-shop"
	shopPort    = 8085 // of its Compose file
)

// A project with a Compose file runs on the highly available databases without a change: with its host names, its
// login, its init script, and a Redis without a password. Its services see what they see in Docker.
func TestOwnApplication(t *testing.T) {
	in(t, apart, "workday")
	folder := filepath.Join(home, "shop")
	require.NoError(t, os.CopyFS(folder, os.DirFS(filepath.Join(checkout, "test/projects/shop"))))
	compareWithDocker := addReporters(t, filepath.Join(folder, "docker-compose.yml"))
	program := filepath.Join(checkout, "bin/pawskind")
	run := func(args ...string) result {
		args = append(args, "--yes", "--name", shopCluster, "--set", "ports.postgres=15533", "--set", "ports.redis=16480")
		return command(t, folder, nil, program, args...)
	}
	defer run("reset", "--confirm", "yes-delete-all-data")

	written := command(t, folder, nil, program, "init", "--yes")
	require.Zero(t, written.code, written.all())
	started := run("up")
	require.Zero(t, started.code, started.all())
	var page struct {
		Greeting string
		Products []string
		Visits   int
	}
	require.NoError(t, json.Unmarshal([]byte(fetch(t, shopPort, "/")), &page))
	require.Equal(t, "Welcome", page.Greeting)
	require.Equal(t, []string{"bowl", "collar", "leash"}, page.Products, "from an init script and a migration")
	require.NotZero(t, page.Visits)
	compareWithDocker()

	moved := run("doctor", "--failover", "-o", "json")
	require.Zero(t, moved.code, moved.all())
	require.Contains(t, moved.stdout, `"recovered": true`)

	// A wrong port is explained, and the databases keep running. The named change helps.
	config, err := os.ReadFile(filepath.Join(folder, "pawskind.yaml"))
	require.NoError(t, err)
	config = append(config, "apps:\n  api: {port: 4000}\n"...)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "pawskind.yaml"), config, 0o644))
	changed := run("up", "--wait=false")
	require.Zero(t, changed.code, changed.all())
	eventually(t, time.Minute, "doctor finds the wrong port", func() bool {
		return strings.Contains(run("doctor", "api").all(), "it listens on port 3000, but port is 4000")
	})
	fixed := run("doctor", "--fix")
	require.Zero(t, fixed.code, fixed.all())
	require.Contains(t, fixed.all(), "port: 3000")
	corrected := run("up")
	require.Zero(t, corrected.code, corrected.all())
	require.Contains(t, fetch(t, shopPort, "/"), "Welcome")
	removed := run("down", "--volumes", "--confirm", "yes-delete-all-data")
	require.Zero(t, removed.code, removed.all())
}

// A project without databases of its own starts with one member of each, on ports that pawskind chooses.
func TestProfileFast_RunsAComposeProject(t *testing.T) {
	in(t, apart, "projects")
	folder := filepath.Join(home, "fast")
	require.NoError(t, os.Mkdir(folder, 0o755))
	file := filepath.Join(folder, "compose.yaml")
	require.NoError(t, os.WriteFile(file, nil, 0o644))
	compareWithDocker := addReporters(t, file)
	run := func(args ...string) {
		r := command(t, folder, nil, filepath.Join(checkout, "bin/pawskind"), append(args, "--yes")...)
		require.Zero(t, r.code, r.all())
	}
	run("init")
	defer run("reset", "--confirm", "yes-delete-all-data", "--name", "pawskind-e2e-fast")
	run("up", "--profile", "fast", "--set", "ports=auto", "--name", "pawskind-e2e-fast")
	compareWithDocker()
}
