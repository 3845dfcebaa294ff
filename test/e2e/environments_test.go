package e2e

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/naming"
)

const second = `
apiVersion: v1
kind: Namespace
metadata:
  name: second
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: paws360.io/v1alpha1
kind: PawsEnvironment
metadata: {name: small, namespace: second}
spec:
  etcd: {replicas: 1}
  postgres: {replicas: 1, synchronousMode: "off"}
  redis: {replicas: 1, sentinels: 1, quorum: 1, minReplicasToWrite: 0, tls: true}
`

// Two environments work in one cluster, and deleting one of them removes everything except its
// data.
func TestTwoEnvironments(t *testing.T) {
	in(t, alone, "rights")
	before := podIDs(t)
	apply(t, second)
	args := []string{"-n", "second", "create", "secret", "generic", "paws360-secrets"}
	for _, key := range naming.RequiredKeys() {
		args = append(args, "--from-literal="+key+"=second-"+strings.ToLower(key))
	}
	kubectl(t, args...)
	// The operator is killed during the start, and the next one continues.
	eventually(t, time.Minute, "the start has begun", func() bool {
		out, _ := tryKubectl(t, "-n", "second", "get", "pods", "-o", "name")
		return strings.Contains(out, "etcd-1")
	})
	kubectl(t, "-n", "pawskind-system", "delete", "pods", "--all", "--force", "--grace-period=0")
	kubectl(t, "-n", "second", "wait", "pawsenv/small", "--for=condition=Ready", "--timeout=180s")
	require.Equal(t, before, podIDs(t), "the first environment is unchanged")
	checkRedisTLS(t)
	checkAppRemoval(t)

	kubectl(t, "-n", "second", "delete", "pawsenv", "small")
	eventually(t, 2*time.Minute, "its objects are gone", func() bool {
		out, _ := tryKubectl(t, "-n", "second", "get", "statefulsets,services,pods,poddisruptionbudgets", "-o", "name")
		return out == "" || strings.Contains(out, "No resources found")
	})
	require.Contains(t, kubectl(t, "-n", "second", "get", "pvc", "-o", "name"), "data-patroni-1", "its data stays")
	kubectl(t, "delete", "namespace", "second")
	onNode(t, "rm", "-r", cluster.DataPath+"/second") // with it, snapshots are not restored in place
}

// checkRedisTLS checks that Redis accepts only TLS if the spec says so, and keeps its data when TLS
// is switched off.
func checkRedisTLS(t *testing.T) {
	t.Helper()
	ask := func(how string, words ...string) (string, error) {
		script := `REDISCLI_AUTH=second-redis_password redis-cli -e --no-auth-warning ` +
			`--user paws360 -h redis-1.redis.second.svc ` + how + ` "$@" 2>&1`
		return tryKubectl(
			t,
			append([]string{"-n", "second", "exec", "redis-1", "--", "bash", "-c", script, "bash"}, words...)...)
	}
	const byTLS = `--tls --cacert "$TLS_DIR/ca.crt"`
	output, err := ask(byTLS, "set", "kept", "yes")
	require.NoError(t, err, output)
	output, err = ask("", "ping")
	require.Error(t, err, output)
	output, err = tryKubectl(t, "-n", "second", "exec", "sentinel-1", "--", "redis-cli", "-p", "26379", "ping")
	require.NotContains(t, output, "NOAUTH", "Sentinel must not accept plain text: %v", err)

	kubectl(t, "-n", "second", "patch", "pawsenv", "small", "--type=merge", "-p", `{"spec":{"redis":{"tls":false}}}`)
	eventually(t, time.Minute, "Redis accepts plain text and has kept its data", func() bool {
		output, err := ask("", "get", "kept")
		return err == nil && output == "yes"
	})
	kubectl(t, "-n", "second", "wait", "pawsenv/small", "--for=condition=Ready", "--timeout=60s")
}

// checkAppRemoval checks that an app's objects are deleted when it is removed from the spec.
func checkAppRemoval(t *testing.T) {
	t.Helper()
	patch := func(apps string) {
		kubectl(t, "-n", "second", "patch", "pawsenv", "small", "--type=merge", "-p", `{"spec":{"apps":`+apps+`}}`)
	}
	objects := func() string {
		out, _ := tryKubectl(t, "-n", "second", "get", "deployments,services,networkpolicies", "-o", "name")
		return out
	}
	made := []string{"deployment.apps/guest", "service/guest", "networkpolicy.networking.k8s.io/paws360-app-guest"}
	patch(`[{"name":"guest","image":"localhost/guest:1","port":8080,"replicas":0}]`)
	eventually(t, time.Minute, "the app's objects exist", func() bool {
		return !slices.ContainsFunc(made, func(o string) bool { return !strings.Contains(objects(), o) })
	})
	patch(`[]`)
	eventually(t, time.Minute, "the app's objects are deleted",
		func() bool { return !strings.Contains(objects(), "guest") })
}
