// Package cluster tests the operator on a cluster that pawskind has not created and that is not marked as local: three
// nodes, with the chart of the operator. Run it with make test-cluster.
package cluster

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/images/nodeimage"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/test/leftover"
	"github.com/paws360/pawskind/test/slice"
)

const (
	root  = "../.."
	name  = "pawskind-other"
	ready = 5 * time.Minute
)

// A drain never blocks, and a lost node with the leader loses no acknowledged write.
func TestChart_ServesClientsWhileNodesLeave(t *testing.T) {
	slice.Of(t, "cluster")
	k := create(t)
	defer k.logAfterFailure(t)
	k.apply(t, "config/samples/pawsenvironment.yaml")
	k.awaitReady(t)
	for _, component := range []string{"etcd", "postgres", "redis", "sentinel"} {
		require.Len(t, k.nodesOf(t, component), 3, "%s has a member on each node", component)
	}

	w := k.write(t)
	for _, node := range []string{name + "-worker", name + "-worker2"} {
		k.run(t, "drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=3m")
		w.requireProgress(t, "while "+node+" is drained")
		k.run(t, "uncordon", node)
		k.awaitReady(t)
	}

	k.moveLeaderToAWorker(t)
	w.requireProgress(t, "after a switchover")
	lost := k.nodeOfLeader(t)
	require.NotEqual(t, cluster.ControlPlane(name), lost)
	require.NoError(t, k.engine.Run(t.Context(), "kill", lost))
	w.requireProgress(t, "after the leader's node is lost")
	require.NoError(t, k.engine.Run(t.Context(), "start", lost))
	k.awaitReady(t)

	acknowledged := w.stop(t)
	rows := strings.Fields(k.psql(t, "SELECT n FROM written"))
	missing := slices.DeleteFunc(acknowledged, func(n string) bool { return slices.Contains(rows, n) })
	require.Empty(t, missing, "of %d acknowledged writes", len(rows))
	t.Logf("%d acknowledged writes are there", len(rows))
}

// other is a cluster with the chart.
type other struct{ engine *engine.Engine }

// create creates the cluster, whose nodes have the images, and installs the chart.
func create(t *testing.T) other {
	t.Helper()
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "config"))
	e, err := engine.Detect(t.Context(), os.Getenv("PAWSKIND_PROVIDER"))
	require.NoError(t, err)
	p := progress.New(os.Stderr, progress.Style{})
	builder := images.Builder{Engine: e, Root: root, Progress: p}
	refs, err := builder.Ensure(t.Context(), []string{
		images.Etcd, images.Postgres(images.DefaultPostgres, false), images.Redis, images.Manager,
	}, false)
	require.NoError(t, err)
	options := nodeimage.Options{Engine: e, Root: root, Progress: p}
	node, err := nodeimage.Ensure(t.Context(), options)
	require.NoError(t, err)
	var all []string
	for _, ref := range refs {
		all = append(all, ref)
	}
	slices.Sort(all)
	node, err = nodeimage.WithImages(t.Context(), options, node, all)
	require.NoError(t, err)

	leftover.Claim(e.Kind, name)
	owner, err := project.Load(t.TempDir(), nil, map[string]string{"name": name})
	require.NoError(t, err)
	require.NoError(t, owner.Prepare())
	c, err := cluster.New(e, name, cluster.Logger{Step: func(string) {}, Detail: func(string) {}}).Own(t.Context(), owner)
	require.NoError(t, err)
	t.Cleanup(func() {
		_ = c.Delete(context.Background())
		c.DeleteStores(context.Background())
	})
	kubeadm, containerd := nodeimage.KindPatches(e)
	require.NoError(t, c.Create(t.Context(), cluster.Config{
		Name: name, Nodes: 3, Image: node, DataDir: t.TempDir(), Bind: "127.0.0.1",
		KubeadmPatches: kubeadm, ContainerdPatches: containerd,
	}))
	repository, tag, _ := strings.Cut(refs[images.Manager], ":")
	helm := exec.CommandContext(t.Context(), "go", "tool", "-modfile=hack/release/go.mod", "helm", "install", "pawskind",
		"charts/pawskind", "--set", "image.repository="+repository, "--set", "image.tag="+tag,
		"--set", "relatedImages.etcd="+refs[images.Etcd], "--set", "relatedImages.redis="+refs[images.Redis],
		"--set", "relatedImages.postgres17="+refs[images.Postgres(images.DefaultPostgres, false)])
	helm.Dir = root
	out, err := helm.CombinedOutput()
	require.NoError(t, err, string(out))
	return other{e}
}

func (k other) command(ctx context.Context, args ...string) *exec.Cmd {
	return exec.CommandContext(ctx, k.engine.Kind, append([]string{
		"exec", "--interactive", cluster.ControlPlane(name), "kubectl", "--kubeconfig=/etc/kubernetes/admin.conf",
	}, args...)...)
}

// logAfterFailure logs the state of the cluster, which ends with the test.
func (k other) logAfterFailure(t *testing.T) {
	if !t.Failed() {
		return
	}
	for _, words := range []string{
		"get nodes,pods,endpointslices,pawsenv -A -o wide -L paws360.io/role",
		"-n paws360 logs --tail=80 patroni-1", "-n paws360 logs --tail=80 patroni-2", "-n paws360 logs --tail=80 patroni-3",
	} {
		out, _ := k.command(t.Context(), strings.Fields(words)...).CombinedOutput() // a lost node does not answer
		t.Logf("kubectl %s\n%s", words, out)
	}
}

// run runs kubectl.
func (k other) run(t *testing.T, args ...string) string {
	t.Helper()
	var out, problems bytes.Buffer
	command := k.command(t.Context(), args...)
	command.Stdout, command.Stderr = &out, &problems
	require.NoError(t, command.Run(), "kubectl %v: %s%s", args, out.String(), problems.String())
	return strings.TrimSpace(out.String())
}

func (k other) apply(t *testing.T, file string) {
	t.Helper()
	content, err := os.Open(filepath.Join(root, file))
	require.NoError(t, err)
	defer func() { _ = content.Close() }()
	command := k.command(t.Context(), "apply", "--server-side", "-f", "-")
	command.Stdin = content
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
}

func (k other) awaitReady(t *testing.T) {
	t.Helper()
	k.run(t, "wait", "nodes", "--all", "--for=condition=Ready", fmt.Sprintf("--timeout=%s", ready))
	for _, what := range [][]string{{"pawsenvironment/paws360"}, {"pods", "--all"}} {
		k.run(t, append([]string{"-n", "paws360", "wait", "--for=condition=Ready", fmt.Sprintf("--timeout=%s", ready)},
			what...)...)
	}
}

// nodesOf returns the nodes that have members of a component.
func (k other) nodesOf(t *testing.T, component string) []string {
	t.Helper()
	nodes := strings.Fields(k.run(t, "-n", "paws360", "get", "pods", "-l", "paws360.io/component="+component,
		"-o", "jsonpath={.items[*].spec.nodeName}"))
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// moveLeaderToAWorker deletes no pod, because the writer runs in that of the control plane.
func (k other) moveLeaderToAWorker(t *testing.T) {
	t.Helper()
	next := k.run(t, "-n", "paws360", "get", "pods", "-l", "paws360.io/component=postgres", "--field-selector",
		"spec.nodeName!="+cluster.ControlPlane(name)+",metadata.name!="+k.leader(t), "-o",
		"jsonpath={.items[0].metadata.name}")
	patronictl := []string{"-n", "paws360", "exec", next, "--", "patronictl"}
	awaitStandbys := func() {
		require.Eventually(t, func() bool {
			list, _ := k.command(t.Context(), append(patronictl, "list")...).Output()
			return strings.Count(string(list), "Quorum Standby") == 2
		}, ready, time.Second, "both replicas can be promoted")
	}
	awaitStandbys()
	t.Log(k.run(t, append(patronictl, "switchover", "--candidate", next, "--force")...))
	k.run(t, "-n", "paws360", "wait", "pawsenv/paws360", "--for=jsonpath={.status.leader}="+next, "--timeout=2m")
	awaitStandbys()
	k.awaitReady(t)
}

func (k other) leader(t *testing.T) string {
	t.Helper()
	return k.run(t, "-n", "paws360", "get", "pawsenvironment", "paws360", "-o", "jsonpath={.status.leader}")
}

func (k other) nodeOfLeader(t *testing.T) string {
	t.Helper()
	return k.run(t, "-n", "paws360", "get", "pod", k.leader(t), "-o", "jsonpath={.spec.nodeName}")
}
