package cluster

import (
	"flag"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/kind/pkg/apis/config/v1alpha4"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
)

var update = flag.Bool("update", false, "update the golden files")

func example() Config {
	return Config{
		Name: "pawskind", Nodes: 3, Image: "kindest/node:v1", Bind: "127.0.0.1", checkout: "abc",
		DataDir:           "/home/me/project/.local/data/pawskind",
		KubeadmPatches:    []string{"kind: KubeletConfiguration\nfailCgroupV1: false\n"},
		ContainerdPatches: []string{"[plugins.\"io.containerd.grpc.v1.cri\"]\n  restrict_oom_score_adj = true\n"},
	}
}

func TestKindConfiguration(t *testing.T) {
	got, err := yaml.Marshal(example().Kind())
	require.NoError(t, err)
	const golden = "testdata/kind.yaml"
	if *update {
		require.NoError(t, os.WriteFile(golden, got, 0o644))
	}
	want, err := os.ReadFile(golden)
	require.NoError(t, err)
	require.Equal(t, string(want), string(got))
}

func TestDifferences(t *testing.T) {
	c := example()
	require.Empty(t, c.Record().Differences(c))
	r := c.Record()
	c.Nodes, c.Bind, c.AuditPolicy = 1, "0.0.0.0", typed(t, consent.File, "/srv/policy.yaml")
	require.Len(t, r.Differences(c), 2, "the address changes without a new cluster")
	r.Ports = []PortMapping{{Host: 3000, Node: NodePort(3000)}}
	require.Equal(t, []string{
		"it has 3 nodes instead of 1",
		"it publishes ports on 127.0.0.1 instead of 0.0.0.0",
		"it has no audit log",
	}, r.Differences(c))
}

func TestKind_AuditLogIsOptional(t *testing.T) {
	c := example()
	c.AuditPolicy = typed(t, consent.File, "/srv/policy.yaml")
	k := c.Kind()
	require.Contains(t, k.KubeadmConfigPatches[len(k.KubeadmConfigPatches)-1], AuditLog)
	require.Contains(
		t,
		k.Nodes[0].ExtraMounts,
		v1alpha4.Mount{HostPath: "/srv/policy.yaml", ContainerPath: "/etc/kubernetes/audit/policy.yaml", Readonly: true},
	)
	require.Len(t, k.Nodes[1].ExtraMounts, len(c.dataMounts()), "the API server runs on the first node")
}

func TestNodes(t *testing.T) {
	nodes := parseNodes("a-worker\trunning\na-control-plane\tRunning\na-worker2\texited\n\n")
	require.Equal(t, []Node{{"a-control-plane", "running"}, {"a-worker", "running"}, {"a-worker2", "exited"}}, nodes)
	for want, states := range map[string][]string{
		Absent: {}, Running: {"running", "running"}, Stopped: {"exited", "created"}, Paused: {"paused"},
		Mixed: {"running", "exited"},
	} {
		var nodes []Node
		for _, s := range states {
			nodes = append(nodes, Node{State: s})
		}
		require.Equal(t, want, StateOf(nodes))
	}
}

func TestLogger(t *testing.T) {
	var steps, details []string
	l := Logger{Step: func(s string) { steps = append(steps, s) }, Detail: func(s string) { details = append(details, s) }}
	l.V(0).Infof(" • %s  ...\n", "Starting control-plane 🕹️")
	l.V(0).Infof(" ✓ %s\n", "Starting control-plane 🕹️")
	l.V(0).Infof("Creating cluster %q ...\n", "x")
	l.Warn("careful")
	l.V(9).Info("trace")
	require.Equal(t, []string{"Starting control-plane"}, steps)
	require.Equal(t, []string{`Creating cluster "x" ...`, "careful"}, details)
	Logger{}.V(0).Info("dropped")
}

// A running cluster once counted as stopped, because Podman 4.3 reports "Up 2 minutes ago".
func TestPlainState(t *testing.T) {
	for sentence, want := range map[string]string{
		"running": Running, "Up 2 minutes ago": Running, "Up 2 minutes ago (Paused)": Paused, "paused": Paused,
		"exited": "exited", "Exited (0) 3 seconds ago": "exited", "Created": "created",
	} {
		require.Equal(t, want, plainState(sentence), sentence)
	}
}

func TestNodePort_DiffersForUsualPorts(t *testing.T) {
	seen := map[int32]int{}
	usual := []int{80, 443, 3000, 3001, 4000, 4200, 5000, 5173, 8000, 8080, 8081, 8086, 8443, 8888, 9000, 9090}
	for _, port := range usual {
		node := NodePort(port)
		require.Zero(t, seen[node], "%d and %d", port, seen[node])
		require.LessOrEqual(t, node, int32(32767))
		seen[node] = port
	}
}

// The first release published the apps on node ports of its own.
func TestRecord_KeepsTheNodePortsOfTheFirstRelease(t *testing.T) {
	r := Record{Ports: []PortMapping{
		{Host: 3000, Node: 30300}, {Host: 8080, Node: 30080}, {Host: 5432, Node: NodePortPostgres},
	}}
	wanted := []PortMapping{{Host: 8080, Node: NodePort(8080)}, {Host: 5432, Node: NodePortPostgres}}
	require.Empty(t, Without(wanted, r.Ports))
	require.Equal(t, int32(30080), r.NodePort(NodePort(8080)))
	require.Equal(t, NodePort(8081), r.NodePort(NodePort(8081)))
	require.Equal(t, int32(NodePortPostgres), r.NodePort(NodePortPostgres))
}

// The passwords of the databases must not go to another program on a changed port, nor to an app on the old one.
func TestWithout_ComparesTheNodePortsOfDatabases(t *testing.T) {
	r := Record{Ports: []PortMapping{{Host: 6379, Node: NodePortRedis}, {Host: 5432, Node: NodePort(5432)}}}
	for port, missing := range map[PortMapping]int{
		{Host: 6379, Node: NodePortRedis}:    0,
		{Host: 6380, Node: NodePortRedis}:    1,
		{Host: 5432, Node: NodePortPostgres}: 1,
	} {
		require.Len(t, Without([]PortMapping{port}, r.Ports), missing, port)
	}
}

func TestPause_TriesAgainOnABusyMachine(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("PATH", folder+":"+os.Getenv("PATH"))
	script := "#!/bin/sh\ncd " + folder + "\n[ -e tried ] && exit\ntouch tried\necho unable to freeze >&2\nexit 1\n"
	require.NoError(t, os.WriteFile(filepath.Join(folder, "docker"), []byte(script), 0o755))
	c := &Cluster{Name: "shop", engine: &engine.Engine{Kind: "docker"}}
	require.NoError(t, c.Pause(t.Context(), []Node{{Name: "shop-control-plane", State: Running}}))
}

func TestPublishing_Arguments(t *testing.T) {
	p := Publishing{Image: "toolbox", Bind: "::1", Address: "10.0.0.2", Ports: []PortMapping{
		{Host: 5433, Node: NodePortPostgres}, {Host: 53, Node: NodePort(53), UDP: true},
	}}
	arguments := p.arguments("shop", "--label=a")
	require.Equal(t, []string{
		"--publish=[::1]:5433:30432", "--publish=[::1]:53:30553/udp", "toolbox", "forward",
		"30432=shop-control-plane:30432,10.0.0.2:30432", "30553/udp=shop-control-plane:30553,10.0.0.2:30553",
	}, arguments[len(arguments)-6:])
}

func TestRemoveNetwork_LeavesItToAClusterThatIsBeingCreated(t *testing.T) {
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	unlock, err := lockNetwork(syscall.LOCK_SH)
	require.NoError(t, err)
	defer unlock()
	require.NotPanics(t, func() { RemoveNetwork(t.Context(), nil) }, "the engine is not asked")
}

func typed(t *testing.T, kind consent.Kind, path string) consent.Path {
	allowed, err := consent.Typed(path).Path(kind, path)
	require.NoError(t, err)
	return allowed
}

func TestKind_MountsReadOnlyFoldersReadOnly(t *testing.T) {
	c := Config{Nodes: 1, Shares: []Share{
		{typed(t, consent.ReadOnlyFolder, "/srv/read"), "/a"}, {typed(t, consent.Folder, "/srv/write"), "/b"},
	}}
	require.Subset(t, c.Kind().Nodes[0].ExtraMounts, []v1alpha4.Mount{
		{HostPath: "/srv/read", ContainerPath: "/a", Readonly: true}, {HostPath: "/srv/write", ContainerPath: "/b"},
	})
	_, lacks := c.Record().Unmounted([]Mount{{"/srv/read", "/a", true}, {"/srv/write", "/b", true}})
	require.False(t, lacks)
	_, lacks = c.Record().Unmounted([]Mount{{"/srv/read", "/a", false}})
	require.True(t, lacks)
}
