package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
)

const allPorts = `
apiVersion: v1
kind: Service
metadata:
  name: all-ports
  namespace: paws360
  labels: {paws360.io/all-ports: "true"}
spec:
  selector: {paws360.io/component: sentinel}
  publishNotReadyAddresses: true
  ports: [{port: 80, targetPort: 26379}]
`

// As in Docker Compose, ports that a Service does not declare are reachable, and its name may have underscores.
func TestServicesWorkAsInCompose(t *testing.T) {
	in(t, adds)
	apply(t, allPorts)
	defer kubectl(t, "-n", "paws360", "delete", "service", "all-ports")
	address := kubectl(t, "-n", "paws360", "get", "service", "all-ports", "-o", "jsonpath={.spec.clusterIP}")
	for _, port := range []string{"80", "26379"} {
		eventually(t, longTimeout, "port "+port+" is reachable", func() bool {
			connect := "</dev/tcp/" + address + "/" + port
			return exec.CommandContext(t.Context(), engineName, "exec", node, "bash", "-c", connect).Run() == nil
		})
	}
	eventually(t, longTimeout, "the name with an underscore resolves", func() bool {
		out, _ := tryKubectl(t, "-n", "paws360", "exec", "patroni-1", "--", "getent", "ahosts", "all_ports")
		return strings.Contains(out, address)
	})
}

// During a failover, clients try the next address as soon as one refuses the connection. The
// kernel's rate limits for rejections must not suppress that, or clients would wait for their
// timeout.
func TestMissingServers_RefuseEveryConnection(t *testing.T) {
	in(t, adds)
	const attempts = `for _ in {1..30}; do
curl -vm 1 "http://$0:5432" 2>&1 | grep -om1 refused || echo "not at once"
done`
	kubectl(t, "-n", "paws360", "create", "service", "clusterip", "nobody", "--tcp=5432")
	defer kubectl(t, "-n", "paws360", "delete", "service", "nobody")
	refused := strings.TrimSpace(strings.Repeat("refused\n", 30))
	eventually(t, longTimeout, "the Service without endpoints refuses", func() bool {
		return inPod(t, "patroni-1", "bash", "-c", attempts, "nobody") == refused
	})
	const deletedPod = "10.244.255.250"
	require.Equal(t, refused, inPod(t, "patroni-1", "bash", "-c", attempts, deletedPod))
}

// The operator has tested the enforcement and reports it.
func TestTheNetworkEnforcesPolicies(t *testing.T) {
	in(t, alone)
	eventually(t, longTimeout, "the operator has a verdict", func() bool {
		h, _ := report(t)
		return h.Isolation.Reason == v1alpha1.ReasonPoliciesEnforced && reasonOf(t, "NetworkIsolated") == h.Isolation.Reason
	})
	require.Contains(t, ok(t, "health", "--verbose").stdout, "Network policies: the cluster's network enforces")
}

// connectFromPod succeeds if the pod with the UID $1 can connect to the address $2 and the port $3.
const connectFromPod = `for p in /proc/[0-9]*; do
  tr _ - <"$p/cgroup" | grep -q "$1" && exec timeout 30 nsenter --net="$p/ns/net" bash -c "</dev/tcp/$2/$3"
done 2>/dev/null; exit 1`

// A force-deleted pod disappears from the API at once, but runs for seconds more. A leader needs new connections in
// this time to hand over, also without the operator. The test suspends kubelet, so that the pods run until it is done.
func TestForceDeletedMember_ReachesItsPeers(t *testing.T) {
	in(t, alone, "restarts")
	addressOf := func(pod string) string {
		return kubectl(t, "-n", "paws360", "get", "pod", pod, "-o", "jsonpath={.status.podIP}")
	}
	standby, ids := anyReplica(t), podIDs(t)
	peers := map[string]map[string]string{
		standby:   {"2379": addressOf("etcd-1"), "8008": addressOf(leaderNow(t))},
		"redis-3": {"6379": addressOf("redis-1"), "26379": addressOf("sentinel-1")},
	}
	onNode(t, "pkill", "-STOP", "-x", "kubelet|manager")
	defer onNode(t, "pkill", "-CONT", "-x", "kubelet|manager")
	for pod, addresses := range peers {
		kubectl(t, "-n", "paws360", "delete", "pod", pod, "--force", "--grace-period=0", "--wait=false")
		eventually(t, longTimeout, "netd has dropped the rules of "+pod, func() bool {
			return !strings.Contains(onNode(t, "nft", "list", "ruleset"), "egress-of/paws360/"+pod)
		})
		for port, address := range addresses {
			onNode(t, "bash", "-c", connectFromPod, "bash", ids[pod], address, port)
		}
	}
}

// As on OrbStack, the network drops the answers to pods that have a policy. up says so, and its remedy works.
func TestUp_ReportsANetworkThatBlocksAllowedTraffic(t *testing.T) {
	in(t, alone, "recovery")
	onNode(t, "nft", "add table inet broken; add chain inet broken forward { type filter hook forward priority 0; }; "+
		"add rule inet broken forward ct direction reply tcp sport 2379 drop")
	repair := func() { onNode(t, "nft", "add table inet broken; delete table inet broken") }
	defer repair()
	eventually(t, longTimeout, "the environment is not ready", func() bool {
		return statusField(t, `conditions[?(@.type=="Ready")].status`) != "True"
	})
	r := pawskind(t, "up", "--yes")
	require.NotZero(t, r.code)
	require.Contains(t, r.all(), "ERR_NET_004")
	require.Contains(t, pawskind(t, "health").all(), "ERR_NET_004")

	repair()
	policies := func() string { return kubectl(t, "get", "networkpolicies", "--all-namespaces", "-o", "name") }
	before := policies()
	require.Contains(t, ok(t, "up", "--yes", "--set", "networkPolicies=false").all(), "NetworkPolicies are switched off")
	require.Empty(t, policies())
	ok(t, "up", "--yes")
	require.Equal(t, before, policies())
}

// FR-000: the host has only the four published ports and the API server's, all on loopback.
func TestOnlyTheFourPortsAreOnTheHost(t *testing.T) {
	in(t, reads)
	out, err := exec.CommandContext(t.Context(), engineName,
		"inspect", "--format", "{{json .HostConfig.PortBindings}}", node, cluster.Publisher(clusterName)).Output()
	require.NoError(t, err)
	var bindings map[string][]struct{ HostIP, HostPort string }
	for line := range bytes.Lines(out) {
		require.NoError(t, json.Unmarshal(line, &bindings))
	}
	var inside, outside []string
	for port, binding := range bindings {
		inside = append(inside, port)
		for _, b := range binding {
			require.Equal(t, "127.0.0.1", b.HostIP, port)
			outside = append(outside, b.HostPort)
		}
	}
	want := []string{"30432/tcp", "30379/tcp", "6443/tcp"}
	for _, port := range []int{frontendPort, backendPort} {
		want = append(want, fmt.Sprintf("%d/tcp", cluster.NodePort(port)))
	}
	require.ElementsMatch(t, want, inside)
	require.Subset(t, outside,
		[]string{fmt.Sprint(frontendPort), fmt.Sprint(backendPort), fmt.Sprint(postgresPort), fmt.Sprint(redisPort)})

	for _, address := range ownAddresses(t) {
		for _, port := range outside {
			conn, err := net.DialTimeout("tcp", net.JoinHostPort(address, port), time.Second)
			if err == nil {
				_ = conn.Close()
			}
			require.Error(t, err, "%s:%s", address, port)
		}
	}
}

// ownAddresses returns this machine's IPv4 addresses, without loopback.
func ownAddresses(t *testing.T) []string {
	t.Helper()
	all, err := net.InterfaceAddrs()
	require.NoError(t, err)
	var list []string
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && !n.IP.IsLoopback() && n.IP.To4() != nil {
			list = append(list, n.IP.String())
		}
	}
	return list
}
