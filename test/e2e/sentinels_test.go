package e2e

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// After a restart of the node, a DNS name may point to an address that another pod has now, and a
// Sentinel keeps the server that it found there. Here the names of two replicas are mixed up, so
// the Sentinels would promote the wrong one.
func TestSentinels_CorrectMixedUpReplicas(t *testing.T) {
	in(t, alone, "repairs")
	master := statusField(t, "redisMaster")
	replicas := slices.DeleteFunc([]string{"redis-1", "redis-2", "redis-3"},
		func(name string) bool { return name == master })
	reached, named := replicas[0], replicas[1]

	restore := overrideDNS(t, named+".redis.paws360.svc.cluster.local", reached)
	defer restore()
	onNode(t, "pkill", "-9", "redis-sentinel")
	eventually(t, time.Minute, "health reports all three Sentinels", func() bool {
		return strings.Count(pawskind(t, "health").all(), "is connected to "+reached+" instead of "+named) >= 3
	})
	restore()
	healthy(t, time.Minute)
	for _, sentinel := range []string{"sentinel-1", "sentinel-2", "sentinel-3"} {
		known := sentinelCommand(t, sentinel, "replicas", "mymaster")
		for _, replica := range replicas {
			_, runID, _ := strings.Cut(inPod(t, replica, "member", "redis", "cli", "info", "server"), "run_id:")
			require.Regexp(t, `(?s)ip\s+`+replica+`\.\S+\s.*?runid\s+`+runID[:40], known, "%s reached %s", sentinel, replica)
		}
	}
}

// An update restarts all servers and Sentinels. If its failover is cut off, the old master returns, and the writes of
// the new one are lost.
func TestRedisUpdate_FailsOverOnce(t *testing.T) {
	in(t, alone, "operator")
	const outdated = "controller-revision-hash=outdated"
	for range 3 { // a restart meets the failover only in some updates
		old, before := statusField(t, "redisMaster"), sentinelEpoch(t, "sentinel-1")
		kubectl(t, "-n", "paws360", "label", "--overwrite", "pod",
			"redis-1", "redis-2", "redis-3", "sentinel-1", "sentinel-2", "sentinel-3", outdated)
		eventually(t, 3*time.Minute, "all pods are new", func() bool {
			return kubectl(t, "-n", "paws360", "get", "pods", "-l", outdated, "-o", "jsonpath={.items[*].metadata.name}") == ""
		})
		healthy(t, 2*time.Minute)
		require.NotEqual(t, old, statusField(t, "redisMaster"))
		require.Equal(t, before+1, sentinelEpoch(t, "sentinel-1"), "one failover")
	}
}

// Sentinels accept only a configuration with a higher epoch. One that has another master in the same epoch would send
// its clients to a replica forever.
func TestSentinelWithAnotherMaster_IsRepaired(t *testing.T) {
	in(t, alone, "operator")
	master, wrong := statusField(t, "redisMaster"), "redis-1"
	if master == wrong {
		wrong = "redis-2"
	}
	logged := func(text string) func() bool {
		return func() bool {
			log, _ := tryKubectl(t, "-n", "paws360", "logs", "sentinel-1")
			return strings.Contains(log, text)
		}
	}
	// While the others are frozen, it cannot ask them at its start.
	onNode(t, "pkill", "-STOP", "redis-sentinel")
	resume := func() { onNode(t, "pkill", "-CONT", "redis-sentinel") }
	defer resume()
	swap := fmt.Sprintf(`s/%[1]s\./swapped./; s/%[2]s\./%[1]s./; s/swapped\./%[2]s./`, master, wrong)
	inPod(t, "sentinel-1", "sed", "-i", swap, "/data/sentinel.conf")
	ok(t, "chaos", "crash", "sentinel/1", "--yes")
	eventually(t, 2*time.Minute, "it watches a replica", logged("watches "+wrong))
	resume()

	eventually(t, 2*time.Minute, "it has restarted and asked the others", logged("the other Sentinels announce "+master))
	healthy(t, time.Minute)
	require.Equal(t, master, statusField(t, "redisMaster"))
	require.Contains(t, sentinelCommand(t, "sentinel-1", "get-master-addr-by-name", "mymaster"), master+".")
}

// sentinelEpoch returns the version of a Sentinel's configuration. Each failover raises it.
func sentinelEpoch(t *testing.T, pod string) int {
	t.Helper()
	words := strings.Fields(sentinelCommand(t, pod, "master", "mymaster"))
	epoch, err := strconv.Atoi(words[slices.Index(words, "config-epoch")+1])
	require.NoError(t, err)
	return epoch
}

// sentinelCommand sends a subcommand of SENTINEL to a pod.
func sentinelCommand(t *testing.T, pod string, words ...string) string {
	t.Helper()
	return inPod(t, pod, append([]string{"member", "redis", "cli", "-p", "26379", "sentinel"}, words...)...)
}

// overrideDNS lets a host name point to another pod, until the returned function is called.
func overrideDNS(t *testing.T, host, pod string) (restore func()) {
	t.Helper()
	corefile := kubectl(t, "-n", "kube-system", "get", "configmap", "coredns", "-o", "jsonpath={.data.Corefile}")
	address := kubectl(t, "-n", "paws360", "get", "pod", pod, "-o", "jsonpath={.status.podIP}")
	serve := func(file string) error {
		patch, err := json.Marshal(map[string]any{"data": map[string]string{"Corefile": file}})
		if err != nil {
			return err
		}
		for _, args := range [][]string{
			{"patch", "configmap", "coredns", "--type=merge", "-p", string(patch)},
			{"rollout", "restart", "deployment/coredns"},
			{"rollout", "status", "deployment/coredns", "--timeout=1m"},
		} {
			if out, err := tryKubectl(t, append([]string{"-n", "kube-system"}, args...)...); err != nil {
				return fmt.Errorf("%v: %w: %s", args[:2], err, out)
			}
		}
		return nil
	}
	wrong := fmt.Sprintf("    hosts {\n        %s %s\n        ttl 1\n        fallthrough\n    }\n    ready\n", address,
		host)
	require.NoError(t, serve(strings.Replace(corefile, "    ready\n", wrong, 1)))
	return func() {
		t.Helper()
		if corefile != "" {
			require.NoError(t, serve(corefile))
			corefile = ""
		}
	}
}

// The operator repairs a replica that follows another replica and that no Sentinel knows.
func TestStrayRedisReplica_FollowsMasterAgain(t *testing.T) {
	in(t, alone)
	master := statusField(t, "redisMaster")
	replicas := slices.DeleteFunc([]string{"redis-1", "redis-2", "redis-3"},
		func(name string) bool { return name == master })
	follows := func(name string) string {
		return inPod(t, replicas[0], "bash", "-c",
			`exec member redis cli -h "$1" info replication | sed -n 's/^master_host://p'`, "bash", name+".redis")
	}
	inPod(t, replicas[0], "member", "redis", "cli", "replicaof", replicas[1]+".redis.paws360.svc", "6379")
	for _, sentinel := range []string{"sentinel-1", "sentinel-2", "sentinel-3"} {
		sentinelCommand(t, sentinel, "reset", "mymaster")
	}
	eventually(t, time.Minute, "it follows the master",
		func() bool { return strings.HasPrefix(follows(replicas[0]), master+".") })
	healthy(t, time.Minute)
}

// A master that starts again and reaches no Sentinel cannot learn from them that it was replaced.
func TestReplacedRedisMaster_GetsNoClientsWithoutSentinels(t *testing.T) {
	in(t, alone, "repairs")
	old := statusField(t, "redisMaster")
	target := strings.Replace(old, "-", "/", 1)
	ok(t, "chaos", "partition", target, "--yes")
	defer pawskind(t, "chaos", "restore")
	var successor string
	eventually(t, time.Minute, "another master", func() bool {
		successor = statusField(t, "redisMaster")
		return successor != "" && successor != old
	})
	labelled := func() string {
		return kubectl(t, "-n", "paws360", "get", "pods", "-l", "paws360.io/role=master", "-o",
			"jsonpath={.items[*].metadata.name}")
	}

	// The label is back, as if no Sentinel had been able to remove it.
	kubectl(t, "-n", "paws360", "label", "--overwrite", "pod", old, "paws360.io/role=master")
	assert.True(t, becomes(t, 30*time.Second, func() bool { return labelled() == successor }),
		"the operator takes the label from a member that does not answer")

	onNode(t, "pkill", "-STOP", "redis-sentinel")
	resume := func() { onNode(t, "pkill", "-CONT", "redis-sentinel") }
	defer resume()
	ok(t, "chaos", "restore")
	ok(t, "chaos", "crash", target, "--yes")
	logged := func(pattern string) func() bool {
		return func() bool {
			log, _ := tryKubectl(t, "-n", "paws360", "logs", old)
			beforeCrash := strings.Contains(log, "fault partition-")
			return !beforeCrash && regexp.MustCompile(pattern).MatchString(log)
		}
	}
	eventually(t, 2*time.Minute, "it has waited for the Sentinels", logged("settled as|no majority"))
	require.False(t, logged("settled as master")())
	require.Equal(t, successor, labelled())

	resume()
	eventually(t, time.Minute, "it follows its successor", logged("settled as replica"))
	healthy(t, 2*time.Minute)
}
