package e2e

import (
	"fmt"
	"net"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
)

func TestApps_ReachNeitherOtherProjectsNorKubernetes(t *testing.T) {
	in(t, adds)
	requireApart(t)
}

func TestUp_DeletesTheBootstrapToken(t *testing.T) {
	in(t, reads)
	requireNoBootstrapToken(t)
}

// The cluster of an earlier release has kind's token, and another script at the start of its node. With most engines,
// its pods have IPv6 links to the node.
func TestUp_SeparatesAnExistingCluster(t *testing.T) {
	in(t, alone, "repairs")
	kubectl(t, "-n", "kube-system", "create", "secret", "generic", "bootstrap-token-abcdef")
	onNode(t, "sh", "-ec", `echo '#!/bin/sh' >/usr/local/bin/pawskind-guard; iptables -w -F PAWSKIND-APART
		echo 0 | tee /proc/sys/net/ipv6/conf/veth*/disable_ipv6 || true`)
	ok(t, "up", "--yes")
	requireNoBootstrapToken(t)
	requireApart(t)
}

func requireNoBootstrapToken(t *testing.T) {
	t.Helper()
	require.NotContains(t, kubectl(t, "-n", "kube-system", "get", "secrets", "-o", "name"), "bootstrap-token")
}

// connectToAll prints those of its arguments, each HOST/PORT, that accept a connection.
const connectToAll = `for a; do timeout 5 bash -c "</dev/tcp/$a" 2>/dev/null && echo "$a" & done; wait`

// requireApart connects from an app to its own node, and to a container that stands in for other projects. That one
// listens at all ports of a node and of its publisher, and at the port of a registry.
func requireApart(t *testing.T) {
	t.Helper()
	const registry = "5000"
	ports := nodePorts(t)
	neighbour := startNeighbour(t, append(ports, registry))
	own := addressInKind(t, node)
	open := []string{neighbour + "/" + registry, listenOnHost(t), "patroni-leader/5432"}
	closed := []string{"kubernetes.default/443", own + "/6443", own + "/10250", own + "/2379"}
	for _, port := range ports {
		closed = append(closed, neighbour+"/"+port)
	}
	for _, address := range regexp.MustCompile(`fe80:[0-9a-f:]+`).FindAllString(onNode(t, "ip", "-6", "address"), -1) {
		closed = append(closed, address+"%eth0/6443")
	}
	connect := slices.Concat([]string{"bash", "-c", connectToAll, "bash"}, open, closed)
	eventually(t, longTimeout, fmt.Sprint("the app reaches ", open), func() bool {
		reached := strings.Fields(inPod(t, "deployment/backend", connect...))
		require.Subset(t, open, reached, "the app reaches more than it was given")
		return len(reached) == len(open)
	})
}

// nodePorts returns the ports at which the node listens in kind's network, and node ports of databases and apps.
func nodePorts(t *testing.T) []string {
	t.Helper()
	ports := strings.Fields(fmt.Sprint(cluster.NodePortPostgres, cluster.NodePortRedis, cluster.NodePort(backendPort)))
	for line := range strings.Lines(onNode(t, "ss", "--listening", "--tcp", "--numeric", "--no-header")) {
		host, port, err := net.SplitHostPort(strings.Fields(line)[3])
		require.NoError(t, err)
		if !net.ParseIP(host).IsLoopback() {
			ports = append(ports, port)
		}
	}
	slices.Sort(ports)
	return slices.Compact(ports)
}

// startNeighbour starts a container in kind's network that accepts connections at these ports, and returns its address.
func startNeighbour(t *testing.T, ports []string) string {
	t.Helper()
	const name = "pawskind-e2e-stand-in"
	remove := func() { _ = exec.Command(engineName, "rm", "--force", name).Run() }
	remove()
	t.Cleanup(remove)
	toolbox := inspectContainer(t, cluster.Publisher(clusterName), "{{.Config.Image}}")
	run := []string{"run", "--detach", "--name", name, "--network", cluster.Network, toolbox, "forward"}
	for _, port := range ports {
		run = append(run, port+"=127.0.0.1:1")
	}
	r := command(t, home, nil, engineName, run...)
	require.Zero(t, r.code, r.all())
	address := addressInKind(t, name)
	eventually(t, longTimeout, "the node itself reaches all ports of "+name, func() bool {
		connect := []string{"bash", "-c", connectToAll, "bash"}
		for _, port := range ports {
			connect = append(connect, address+"/"+port)
		}
		return len(strings.Fields(onNode(t, connect...))) == len(ports)
	})
	return address
}

// listenOnHost listens at the address of host.docker.internal, at a port that could be a node port. It returns
// HOST/PORT.
func listenOnHost(t *testing.T) string {
	t.Helper()
	const port = "32123"
	gateway := strings.Fields(onNode(t, "ip", "-4", "route", "show", "default"))[2]
	listener, err := net.Listen("tcp", net.JoinHostPort(gateway, port))
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	return gateway + "/" + port
}

func addressInKind(t *testing.T, container string) string {
	t.Helper()
	return inspectContainer(t, container, "{{.NetworkSettings.Networks.kind.IPAddress}}")
}

func inspectContainer(t *testing.T, container, format string) string {
	t.Helper()
	r := command(t, home, nil, engineName, "inspect", "--format", format, container)
	require.Zero(t, r.code, r.all())
	return strings.TrimSpace(r.stdout)
}
