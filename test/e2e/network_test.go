package e2e

import (
	"encoding/json"
	"fmt"
	"net"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/local/cluster"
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
		eventually(t, 10*time.Second, "port "+port+" is reachable", func() bool {
			connect := "</dev/tcp/" + address + "/" + port
			return exec.CommandContext(t.Context(), engineName, "exec", node, "bash", "-c", connect).Run() == nil
		})
	}
	require.Contains(t, inPod(t, "patroni-1", "getent", "ahosts", "all_ports"), address)
}

// During a failover, clients try the next address as soon as one refuses the connection. The
// kernel's rate limits for rejections must not suppress that, or clients would wait for their
// timeout.
func TestMissingServers_RefuseEveryConnection(t *testing.T) {
	in(t, adds)
	const attempts = `
import socket, sys
for _ in range(30):
    with socket.socket() as s:
        s.settimeout(1)
        try: s.connect((sys.argv[1], 5432))
        except ConnectionRefusedError: print("refused")
        except OSError as e: print(e)
`
	kubectl(t, "-n", "paws360", "create", "service", "clusterip", "nobody", "--tcp=5432")
	defer kubectl(t, "-n", "paws360", "delete", "service", "nobody")
	refused := strings.TrimSpace(strings.Repeat("refused\n", 30))
	eventually(t, 30*time.Second, "the Service without endpoints refuses", func() bool {
		return inPod(t, "patroni-1", "python3", "-c", attempts, "nobody") == refused
	})
	const deletedPod = "10.244.255.250"
	require.Equal(t, refused, inPod(t, "patroni-1", "python3", "-c", attempts, deletedPod))
}

// The operator has tested the enforcement and reports it.
func TestTheNetworkEnforcesPolicies(t *testing.T) {
	in(t, alone)
	condition := kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o",
		`jsonpath={.status.conditions[?(@.type=="NetworkIsolated")].reason}`)
	require.Equal(t, v1alpha1.ReasonPoliciesEnforced, condition)
	require.Contains(t, ok(t, "health", "--verbose").stdout, "Network policies: the cluster's network enforces")
}

// A force-deleted pod disappears from the API at once, but runs for 2 s more. A leader needs its
// network in this time to release its lock. Here such a pod sends the seconds that have passed.
func TestForceDeletedPod_KeepsItsNetwork(t *testing.T) {
	in(t, adds)
	kubectl(t, "create", "namespace", "farewell")
	defer kubectl(t, "delete", "namespace", "farewell", "--wait=false")
	image := kubectl(t, "-n", "paws360", "get", "pod", "patroni-1", "-o", "jsonpath={.spec.containers[0].image}")
	listens := `import socketserver
class Lines(socketserver.StreamRequestHandler):
    def handle(self):
        print(self.rfile.readline().decode(), end="", flush=True)
socketserver.ThreadingTCPServer(("", 7000), Lines).serve_forever()`
	speaks := `say() { echo "$1" 2>/dev/null >"/dev/tcp/${LISTENER}/7000"; }
farewell() {
  began=${EPOCHREALTIME/./}
  while :; do say "farewell $(((${EPOCHREALTIME/./} - began) / 1000000))"; sleep 0.1; done
}
trap farewell TERM
until say hello; do sleep 0.1; done
while :; do sleep 0.1; done`
	kubectl(t, "-n", "farewell", "run", "listener", "--image="+image, "--image-pull-policy=Never", "--command", "--",
		"python3", "-c", listens)
	kubectl(t, "-n", "farewell", "wait", "--for=condition=Ready", "pod/listener", "--timeout=1m")
	apply(t, `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: listener, namespace: farewell}
spec:
  podSelector: {matchLabels: {run: listener}}
  ingress: [{from: [{podSelector: {matchLabels: {run: speaker}}}]}]`)
	address := kubectl(t, "-n", "farewell", "get", "pod", "listener", "-o", "jsonpath={.status.podIP}")
	kubectl(t, "-n", "farewell", "run", "speaker", "--image="+image, "--image-pull-policy=Never",
		"--env=LISTENER="+address, "--command", "--", "bash", "-c", speaks)
	heard := func(what string) func() bool {
		return func() bool { return strings.Contains(kubectl(t, "-n", "farewell", "logs", "listener"), what) }
	}
	eventually(t, time.Minute, "the speaker reaches the listener", heard("hello"))
	kubectl(t, "-n", "farewell", "delete", "pod", "speaker", "--force", "--grace-period=0")
	eventually(t, 10*time.Second, "the speaker reaches the listener one second after its deletion", heard("farewell 1"))
}

// FR-000: the host has only the four published ports and the API server's, all on loopback.
func TestOnlyTheFourPortsAreOnTheHost(t *testing.T) {
	in(t, reads)
	out, err := exec.CommandContext(t.Context(), engineName,
		"inspect", "--format", "{{json .HostConfig.PortBindings}}", node).Output()
	require.NoError(t, err)
	var bindings map[string][]struct{ HostIP, HostPort string }
	require.NoError(t, json.Unmarshal(out, &bindings))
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
