package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/test/built"
)

// madeByHand is a Compose project with Patroni and Sentinel. Its arguments are an image with psql, one with redis-cli,
// and the name of the master.
const madeByHand = `
services:
  one: {image: "example/patroni:4", environment: {PATRONI_SCOPE: shop, PATRONI_SUPERUSER_PASSWORD: sesame}}
  two: {image: "example/patroni:4", environment: {PATRONI_SCOPE: shop, PATRONI_SUPERUSER_PASSWORD: sesame}}
  front: {image: "example/patroni:4", command: haproxy}
  main: {image: "redis:7"}
  read_copy: {image: "redis:7", command: redis-server --port 6380 --replicaof main 6379}
  watcher:
    image: redis:7
    command: sh -c "echo sentinel monitor %[3]s main 6379 1 > /s.conf && redis-sentinel /s.conf"
  sql: {image: %[1]s, entrypoint: [sleep, infinity], stop_grace_period: 1s}
  keys: {image: %[2]s, entrypoint: [sleep, infinity], stop_grace_period: 1s}
`

// The names and ports of a cluster made by hand lead to the same roles as in Docker Compose, also after failovers and
// after the master has got another name.
func TestRoutes_LeadToTheirRoles(t *testing.T) {
	in(t, apart, "projects")
	const name = "pawskind-e2e-routes"
	folder := filepath.Join(home, "routes")
	require.NoError(t, os.MkdirAll(folder, 0o755))
	_, withPsql := built.Image(t, images.Postgres(images.DefaultPostgres, false))
	_, withRedisCLI := built.Image(t, images.Redis)
	write := func(masterName string) {
		file := fmt.Appendf(nil, madeByHand, withPsql, withRedisCLI, masterName)
		require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), file, 0o600))
	}
	run := func(args ...string) {
		t.Helper()
		r := command(t, folder, nil, filepath.Join(checkout, "bin/pawskind"), append(args, "--yes")...)
		require.Zero(t, r.code, r.all())
	}
	firstLine := func(app string, words ...string) string {
		pod := cluster.Pod{Cluster: name, Namespace: "paws360", Name: "deploy/" + app}
		line, _, _ := strings.Cut(command(t, folder, nil, engineName, pod.Exec(nil, words...)...).stdout, "\n")
		return line
	}
	follows := func(port string) string {
		return firstLine("sql", "psql", "postgresql://postgres:sesame@front:"+port+"/postgres?connect_timeout=3",
			"-Atc", "SELECT pg_is_in_recovery()")
	}
	checkRoles := func(masterName string) {
		t.Helper()
		eventually(t, 30*time.Second, "the proxy's ports lead to the leader and the replicas", func() bool {
			return follows("5000") == "f" && follows("5001") == "t" && follows("5001") == "t"
		})
		eventually(t, 30*time.Second, "a Sentinel names the master, and the replica's name leads to a replica", func() bool {
			master := firstLine("keys",
				"redis-cli", "-h", "watcher", "-p", "26379", "sentinel", "get-master-addr-by-name", masterName)
			return firstLine("keys", "redis-cli", "-h", master, "set", "key", "value") == "OK" &&
				firstLine("keys", "redis-cli", "-h", "read_copy", "-p", "6380", "role") == "slave"
		})
	}
	settings := "name: " + name + "\ncompose: compose.yaml\nports: auto\n"
	require.NoError(t, os.WriteFile(filepath.Join(folder, "pawskind.yaml"), []byte(settings), 0o600))
	write("shopset")
	defer run("reset", "--confirm", "yes-delete-all-data")
	run("up")
	checkRoles("shopset")

	write("renamed")
	run("up")
	run("drill", "leader-kill")
	run("drill", "redis-kill")
	checkRoles("renamed")
}
