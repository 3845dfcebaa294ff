package e2e

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/health"
)

func clusterExists(t *testing.T) bool {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), engineName,
		"ps", "-aq", "--filter", "label=io.x-k8s.kind.cluster="+clusterName).Output()
	require.NoError(t, err)
	return strings.TrimSpace(string(out)) != ""
}

// podIDs maps the names of the environment's pods to their UIDs. It leaves out the relays of a killed pawskind dev.
func podIDs(t *testing.T) map[string]string {
	t.Helper()
	out := kubectl(t, "-n", "paws360", "get", "pods", "--selector=!"+naming.LabelRelay, "-o",
		`jsonpath={range .items[*]}{.metadata.name}={.metadata.uid}{"\n"}{end}`)
	ids := map[string]string{}
	for _, line := range strings.Fields(out) {
		name, id, _ := strings.Cut(line, "=")
		ids[name] = id
	}
	return ids
}

const operatorNamespace = "pawskind-system"

func patch(t *testing.T, change string) {
	t.Helper()
	kubectl(t, "-n", "paws360", "patch", "pawsenv", "paws360", "--type=merge", "-p", change)
}

func statusField(t *testing.T, field string) string {
	t.Helper()
	return kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o", "jsonpath={.status."+field+"}")
}

// leaderNow returns the PostgreSQL leader from the environment's status.
func leaderNow(t *testing.T) string {
	t.Helper()
	return statusField(t, "leader")
}

// anyReplica returns a healthy standby.
func anyReplica(t *testing.T) string {
	t.Helper()
	h, _ := report(t)
	for _, m := range membersOf(h, "postgres") {
		if m.Role == "replica" && m.Health == v1alpha1.Healthy {
			return m.Name
		}
	}
	t.Fatal("no replica is healthy")
	return ""
}

func membersOf(h health.Report, component string) []health.Member {
	for _, c := range h.Components {
		if c.Name == component {
			return c.Members
		}
	}
	return nil
}

func reasonOf(t *testing.T, condition string) string {
	t.Helper()
	return kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o",
		`jsonpath={.status.conditions[?(@.type=="`+condition+`")].reason}`)
}

// apply applies manifests to the cluster.
func apply(t *testing.T, manifests string) {
	t.Helper()
	c := exec.CommandContext(t.Context(), engineName, "exec", "-i", node, "kubectl", "--kubeconfig",
		"/etc/kubernetes/admin.conf", "apply", "-f", "-")
	c.Stdin = strings.NewReader(manifests)
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// kubectl runs kubectl on the node and requires success.
func kubectl(t *testing.T, args ...string) string {
	t.Helper()
	out, err := tryKubectl(t, args...)
	require.NoError(t, err, "kubectl %v: %s", args, out)
	return out
}

// notStarted is the container runtime's error if it could not start a command. The command has not
// run, so it can be repeated.
const notStarted = "read init-p: connection reset by peer"

// tryKubectl runs kubectl on the node. On success, the output does not include messages on standard
// error.
func tryKubectl(t *testing.T, args ...string) (string, error) {
	t.Helper()
	out, err := runKubectl(t, args)
	for tries := 1; err != nil && tries < 3 && strings.Contains(out, notStarted); tries++ {
		t.Logf("retry: kubectl %v: %s", args, out)
		out, err = runKubectl(t, args)
	}
	return out, err
}

func runKubectl(t *testing.T, args []string) (string, error) {
	t.Helper()
	words := append([]string{"exec", "-i", node, "kubectl", "--kubeconfig", "/etc/kubernetes/admin.conf"}, args...)
	var out, stderr bytes.Buffer
	c := exec.CommandContext(t.Context(), engineName, words...)
	c.Stdout, c.Stderr = &out, &stderr
	err := c.Run()
	if err != nil {
		out.Write(stderr.Bytes())
	}
	return strings.TrimSpace(out.String()), err
}

// inPod runs a command in a pod of the environment.
func inPod(t *testing.T, pod string, words ...string) string {
	t.Helper()
	return kubectl(t, append([]string{"-n", "paws360", "exec", pod, "--"}, words...)...)
}

// onNode runs a command on the cluster's node.
func onNode(t *testing.T, words ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), engineName, append([]string{"exec", node}, words...)...).CombinedOutput()
	require.NoError(t, err, "%v on the node: %s", words, out)
	return strings.TrimSpace(string(out))
}

// report returns the health of all members and the exit status.
func report(t *testing.T) (health.Report, int) {
	t.Helper()
	r := pawskind(t, "health", "-o", "json")
	var h health.Report
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &h), "health -o json: %s", r.all())
	return h, r.code
}

// healthy waits until every member is healthy.
func healthy(t *testing.T, within time.Duration) {
	t.Helper()
	r := pawskind(t, "health", "--wait", "--timeout", within.String())
	require.Zero(t, r.code, "not healthy within %s:\n%s", within, r.all())
}
