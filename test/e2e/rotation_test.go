package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/secrets"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/drill"
)

func secretsNow(t *testing.T) map[string]string {
	t.Helper()
	values, err := secrets.Read(filepath.Join(home, ".local/secrets.env"))
	require.NoError(t, err)
	return values
}

// logins maps each secret's key to a function that tries to log in with a password.
func logins(t *testing.T) map[string]func(password string) bool {
	postgres := func(user string) func(string) bool {
		return func(password string) bool {
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			defer cancel()
			conn, err := pgx.Connect(ctx, fmt.Sprintf("postgres://%s:%s@127.0.0.1:%d/postgres", user, password, postgresPort))
			if err != nil {
				require.Contains(t, err.Error(), "28P01", "the login must be refused, not the connection")
				return false
			}
			_ = conn.Close(ctx)
			return true
		}
	}
	// The password goes through standard input, because the pod's arguments are visible to others.
	run := func(pod, command, password string) string {
		words := []string{
			"exec",
			"-i",
			node,
			"kubectl",
			"--kubeconfig",
			"/etc/kubernetes/admin.conf",
			"-n",
			"paws360",
			"exec",
			"-i",
			pod,
			"--",
			"sh",
			"-c",
			"read -r password; { " + command + "; } 2>&1",
		}
		process := exec.CommandContext(t.Context(), engineName, words...)
		process.Stdin = strings.NewReader(password + "\n")
		out, _ := process.Output() // without kubectl's own messages
		return string(out)
	}
	cli := func(pod, port, user string) func(string) bool {
		return func(password string) bool {
			out := run(pod, `REDISCLI_AUTH="$password" redis-cli --no-auth-warning --user `+user+` -p `+port+` ping`, password)
			require.True(t, strings.Contains(out, "PONG") || strings.Contains(out, "WRONGPASS"), out)
			return strings.HasPrefix(out, "PONG")
		}
	}
	etcd := func(user, key string) func(string) bool {
		return func(password string) bool {
			out := run("etcd-1", `ETCDCTL_USER=`+user+` ETCDCTL_PASSWORD="$password" etcdctl get `+key+` && echo opened`,
				password)
			require.True(t, strings.Contains(out, "opened") || strings.Contains(out, "authentication failed"), out)
			return strings.Contains(out, "opened")
		}
	}
	return map[string]func(string) bool{
		naming.KeyPostgresPassword:    postgres("postgres"),
		naming.KeyReplicationPassword: postgres("replicator"),
		naming.KeyDatabasePassword:    postgres("paws360"),
		naming.KeyRedisPassword: func(password string) bool {
			client := redis.NewClient(
				&redis.Options{Addr: fmt.Sprintf("127.0.0.1:%d", redisPort), Username: "paws360", Password: password},
			)
			defer func() { _ = client.Close() }()
			return client.Ping(t.Context()).Err() == nil
		},
		naming.KeySentinelPassword:    cli("sentinel-1", "26379", "paws360"),
		naming.KeyRedisReplication:    cli("redis-1", "6379", "replication"),
		naming.KeyRedisMonitor:        cli("redis-2", "6379", "sentinel"),
		naming.KeyRedisOperator:       cli("sentinel-2", "26379", "operator"),
		naming.KeyEtcdRootPassword:    etcd("root", "/"),
		naming.KeyEtcdPatroniPassword: etcd("patroni", "/service/paws360/leader"),
		naming.KeyEtcdAppPassword:     etcd("app", "/app/x"),
		naming.KeyPatroniPassword: func(password string) bool {
			out := run(
				leaderNow(t),
				`printf 'user = "patroni:%s"' "$password" | curl -s -o /dev/null -w '%{http_code}' -K - `+
					`--cacert "$CA_FILE" -X PATCH -d '{"wake":null}' https://localhost:8008/config`,
				password,
			)
			require.Contains(t, []string{"200", "401"}, out)
			return out == "200"
		},
	}
}

// requireRotated requires that every current secret works, and that replaced secrets no longer do.
func requireRotated(t *testing.T, before, after map[string]string) {
	t.Helper()
	for key, works := range logins(t) {
		require.True(t, works(after[key]), "%s works", key)
		if before[key] != after[key] {
			require.False(t, works(before[key]), "the old %s is revoked", key)
		}
	}
}

// All secrets are rotated while clients write. No write is lost, no request fails, and no database
// restarts. The old secrets stay revoked after a change of the leaders.
func TestEverySecretIsReplacedUnderClients(t *testing.T) {
	in(t, alone, "rights")
	before, pods := secretsNow(t), podIDs(t)
	var result drill.Result
	require.Empty(t, underRequests(t, func() { result = runDrill(t, "rotate-secrets") }))
	t.Log("slow requests:\n", ok(t, "logs", "backend", "--query", "duration_ms:>500").stdout)
	measured(t, "standstill of the clients", result.Runs[0].Standstill.Seconds())
	require.Equal(t, drill.Passed, result.Verdict)
	for _, tally := range result.Runs[0].Judgement.Tallies {
		t.Logf("%s over %s: %d acknowledged, %d failed, %d unknown, longest gap %.1f s", tally.System, tally.Route,
			tally.Acknowledged, tally.Failed, tally.Unknown, tally.WriteGap)
		require.Zero(t, tally.Lost, "%s over %s", tally.System, tally.Route)
		if tally.System == drill.App {
			require.Zero(t, tally.Failed, "requests to the application: %v", tally.Errors)
		}
	}
	after := secretsNow(t)
	for _, key := range naming.RequiredKeys() {
		require.NotEqual(t, before[key], after[key], key)
	}
	require.NoFileExists(t, filepath.Join(home, ".local/secrets.previous.env"))
	// These read their secrets at the start. The collector of metrics runs if an earlier test has added it.
	replaced := regexp.MustCompile(`^(backend|frontend|pawskind-metrics)-`)
	for name, id := range podIDs(t) {
		if !replaced.MatchString(name) {
			require.Equal(t, pods[name], id, "%s was not restarted", name)
		}
	}
	requireRotated(t, before, after)
	require.Equal(t, after[naming.KeyJWTSecret],
		kubectl(t, "-n", "paws360", "exec", "deploy/backend", "--", "printenv", naming.KeyJWTSecret))

	ok(t, "switchover", "--yes")
	kubectl(t, "-n", "paws360", "delete", "pod", statusField(t, "redisMaster"))
	healthy(t, 2*time.Minute)
	requireRotated(t, before, after)
	texts := kubectl(t, "-n", "paws360", "get", "pawsenv,events,pods,configmaps", "-o", "yaml") +
		kubectl(t, "-n", operatorNamespace, "logs", "deploy/pawskind-manager", "--since=10m")
	for key, value := range after {
		require.False(t, strings.Contains(texts, value), "%s appears in objects or logs", key)
	}
}

// After a rotation was killed halfway, the next command completes it, and so would the operator.
func TestAnInterruptedRotationIsEnded(t *testing.T) {
	in(t, alone, "rights")
	before := secretsNow(t)
	rotating := startPawskind(t, "secrets", "rotate", naming.KeyDatabasePassword, naming.KeyRedisPassword, "--yes")
	previous := filepath.Join(home, ".local/secrets.previous.env")
	eventually(t, time.Minute, "the rotation has begun", func() bool { _, err := os.Stat(previous); return err == nil })
	require.NoError(t, rotating.Process.Kill())
	_ = rotating.Wait()
	require.NotEqual(t, before[naming.KeyRedisPassword], secretsNow(t)[naming.KeyRedisPassword])

	r := ok(t, "secrets", "rotate", naming.KeyRedisPassword, "--yes", "-o", "json")
	var done struct{ Rotated []string }
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &done))
	require.Equal(t, []string{naming.KeyDatabasePassword, naming.KeyRedisPassword}, done.Rotated,
		"it completes the first rotation and starts no other")
	require.NoFileExists(t, previous)
	requireRotated(t, before, secretsNow(t))
	healthy(t, time.Minute)
}
