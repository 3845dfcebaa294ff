package e2e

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
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/drill"
	"github.com/paws360/pawskind/test/security/attackrun"
)

// TC-031 and TC-032: every cell of the attack matrix is tested on the cluster.
func TestTC031And032NobodyGetsInWithoutTheRightTo(t *testing.T) {
	in(t, alone) // beside a flood of logs, the apps can miss their probes, and their Services then refuse
	runAttackMatrix(t)
}

// runAttackMatrix tries all attacks and requires that each one is refused or allowed as expected.
func runAttackMatrix(t *testing.T) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	config, err := project.Load(home, map[string]string{"PAWSKIND_SOURCE": checkout}, nil)
	require.NoError(t, err)
	used, err := engine.Detect(ctx, engineName)
	require.NoError(t, err)
	target, err := attackrun.NewTarget(ctx, config, used)
	require.NoError(t, err)
	start := time.Now()
	results, err := attackrun.Run(ctx, target)
	require.NoError(t, err)
	require.Empty(t, attackrun.Failures(results))
	t.Logf("%d attempts in %.1fs", len(results), time.Since(start).Seconds())
}

// TC-031: PostgreSQL refuses unencrypted connections, and its certificate is signed by the
// environment's CA.
func TestPostgresIsEncrypted(t *testing.T) {
	in(t, reads)
	trust := filepath.Join(t.TempDir(), "ca.crt")
	certificates := kubectl(t, "-n", "paws360", "get", "configmap", naming.TrustBundle, "-o", `jsonpath={.data.ca\.crt}`)
	require.NoError(t, os.WriteFile(trust, []byte(certificates), 0o600))
	connect := func(mode string) error {
		conn, err := pgx.Connect(t.Context(), databaseURL(t)+"?sslmode="+mode)
		if err == nil {
			_ = conn.Close(context.WithoutCancel(t.Context()))
		}
		return err
	}
	require.ErrorContains(t, connect("disable"), "no encryption")
	require.NoError(t, connect("verify-full&sslrootcert="+trust))
}

// A standby needs a client certificate: the replication password alone does not allow anyone to
// copy the data.
func TestReplicationNeedsACertificate(t *testing.T) {
	in(t, reads)
	replicate := func(more string) (string, error) {
		return tryKubectl(
			t,
			"-n",
			"paws360",
			"exec",
			leaderNow(t),
			"--",
			"bash",
			"-c",
			`PGPASSWORD=$(cat /run/secrets/paws360/POSTGRES_REPLICATION_PASSWORD) `+
				`psql "host=patroni-leader user=replicator dbname=postgres replication=true `+more+`" -Atc IDENTIFY_SYSTEM`,
		)
	}
	output, err := replicate("sslmode=require sslcert=/none sslkey=/none")
	require.Error(t, err, output)
	output, err = replicate("sslmode=require sslcert=$PATRONI_REPLICATION_SSLCERT sslkey=$PATRONI_REPLICATION_SSLKEY")
	require.NoError(t, err, output)
}

// Patroni's REST API shows its status to everyone, but accepts commands only with a password.
func TestPatroniRefusesStrangers(t *testing.T) {
	in(t, reads)
	ask := func(arguments string) string {
		return inPod(t, leaderNow(t), "bash", "-c",
			`curl -s -o /dev/null -w '%{http_code}' --cacert "$CA_FILE" `+arguments+` https://localhost:8008/restart`)
	}
	require.Equal(t, "401", ask(`-X POST -d '{}'`))
	require.Equal(t, "401", ask(`-X POST -d '{}' -u patroni:wrong`))
	_, err := tryKubectl(t, "-n", "paws360", "exec", leaderNow(t), "--", "curl", "-sf", "http://localhost:8008/patroni")
	require.Error(t, err, "plain text")
}

// etcd requires a login, and each user can read only its own prefix.
func TestEtcdKnowsItsUsers(t *testing.T) {
	in(t, reads)
	get := func(user, password, key string) (string, error) {
		// The password goes through standard input, because arguments are visible to every user of
		// the machine.
		c := exec.CommandContext(
			t.Context(),
			engineName,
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
			"etcd-1",
			"--",
			"sh",
			"-c",
			`read -r password
			if [ -n "$1" ]; then export ETCDCTL_USER="$1" ETCDCTL_PASSWORD="$password"
			else unset ETCDCTL_USER ETCDCTL_PASSWORD; fi
			etcdctl --dial-timeout=1m --command-timeout=1m get "$2" 2>&1`,
			"sh",
			user,
			key,
		)
		c.Stdin = strings.NewReader(password + "\n")
		out, err := c.CombinedOutput()
		return strings.TrimSpace(string(out)), err
	}
	output, err := get("", "", "/service/paws360/leader")
	require.Error(t, err)
	require.Contains(t, output, "user name is empty")
	output, err = get("patroni", "wrong", "/service/paws360/leader")
	require.Error(t, err)
	require.Contains(t, output, "authentication failed")
	output, err = get("patroni", secret(t, naming.KeyEtcdPatroniPassword), "/service/paws360/leader")
	require.NoError(t, err, output)
	for _, stranger := range []struct{ user, password, key string }{
		{"patroni", naming.KeyEtcdPatroniPassword, "/app/x"},
		{"app", naming.KeyEtcdAppPassword, "/service/paws360/leader"},
	} {
		output, err = get(stranger.user, secret(t, stranger.password), stranger.key)
		require.Error(t, err)
		require.Contains(t, output, "permission denied", stranger.user)
	}
}

// Sentinels trust every message on the channel __sentinel__:hello. An app that can publish there
// could make them follow a foreign master.
func TestRedis_AppsCannotReachSentinelsChannel(t *testing.T) {
	in(t, reads)
	app := redis.NewClient(&redis.Options{
		Addr: fmt.Sprintf("127.0.0.1:%d",
			redisPort), Username: naming.RedisUser, Password: secret(t, naming.KeyRedisPassword),
	})
	defer func() { _ = app.Close() }()
	require.ErrorContains(t, app.Publish(t.Context(), "__sentinel__:hello", "x").Err(), "NOPERM")
	require.NoError(t, app.Publish(t.Context(), "news", "x").Err())
	subscription := app.PSubscribe(t.Context(), "news.*", "__keyevent@*__:expired")
	defer func() { _ = subscription.Close() }()
	_, err := subscription.Receive(t.Context())
	require.NoError(t, err)
}

// Regression test: the token in a member's pod could once change the image of any pod.
func TestMemberToken_OfARunningPodChangesNoImage(t *testing.T) {
	in(t, reads)
	patch := func(body string) string {
		return inPod(t, "redis-1", "bash", "-c", `account=/var/run/secrets/kubernetes.io/serviceaccount
curl -s --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" \
  -H 'Content-Type: application/merge-patch+json' -X PATCH -d '`+body+`' \
  "https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT/api/v1/namespaces/$POD_NAMESPACE/pods/redis-2"`)
	}
	require.Contains(t, patch(`{"metadata":{"annotations":{"a":"b"}}}`), "pawskind-members")
	require.Contains(t, patch(`{"spec":{"activeDeadlineSeconds":1}}`), "pawskind-members")
}

// TC-031: attacks are also refused after a switchover.
func TestNobodyGetsInAfterAFailover(t *testing.T) {
	in(t, alone, "rights")
	leader := leaderNow(t)
	ok(t, "switchover", "--yes")
	require.NotEqual(t, leader, leaderNow(t))
	healthy(t, time.Minute)
	require.Contains(t, mustMake(t, "test-security"), "--- PASS: TestTC031")
}

// redis.tls is switched on and off without data loss. With TLS, failover and access control work as
// with plain text.
func TestRedisByTLSUnderClients(t *testing.T) {
	in(t, alone, "operator")
	const asTheApp = `export REDISCLI_AUTH=$(</run/secrets/paws360/REDIS_PASSWORD)
tls=(); [ -z "${TLS_DIR:-}" ] || tls=(--tls --cacert "$TLS_DIR/ca.crt")
exec redis-cli -e --no-auth-warning --user paws360 -h "$POD_NAME.redis" "${tls[@]}" "$@"`
	cli := func(words ...string) string {
		return inPod(t, statusField(t, "redisMaster"), append([]string{"bash", "-c", asTheApp, "bash"}, words...)...)
	}
	switchTLS := func(on bool) {
		t.Helper()
		patch(t, fmt.Sprintf(`{"spec":{"redis":{"tls":%t}}}`, on))
		eventually(t, 3*time.Minute, "Redis and the apps use the new setting", func() bool {
			h, _ := report(t)
			generation := kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o", "jsonpath={.metadata.generation}")
			return statusField(t, "observedGeneration") == generation &&
				h.Overall == v1alpha1.Healthy && redisHasTLS(t) == on &&
				statusField(t, "redisMaster") != ""
		})
		require.Equal(t, "yes", cli("get", "kept"), "acknowledged data is kept")
	}
	cli("set", "kept", "yes")
	defer func() { // also after a failure, because later tests use plain text
		switchTLS(false)
		cli("del", "kept")
	}()
	switchTLS(true)
	result := runDrill(t, "redis-kill")
	require.Equal(t, drill.Passed, result.Verdict)
	healthy(t, time.Minute)
	drillBackend(t, "redis")
	runAttackMatrix(t)
	switchTLS(false)
	runAttackMatrix(t)
}

// redisHasTLS reports whether every Redis pod has certificates.
func redisHasTLS(t *testing.T) bool {
	t.Helper()
	for _, pod := range []string{"redis-1", "redis-2", "redis-3"} {
		if _, err := tryKubectl(t, "-n", "paws360", "exec", pod, "-c", "redis", "--", "sh", "-c",
			`test -n "$TLS_DIR"`); err != nil {
			return false
		}
	}
	return true
}
