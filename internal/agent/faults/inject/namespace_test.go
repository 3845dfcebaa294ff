package inject

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// containedWord is the first argument of a process that acts as an agent in a container.
const containedWord = "contained-agent"

// containedReport is what the contained agent prints.
type containedReport struct {
	Command  string
	Statuses []Status
}

// runContainedAgent joins the node's cgroup namespace, freezes the test's pod and prints a report.
func runContainedAgent(namespace, cgroup, state string) {
	if err := JoinCgroupNamespace(namespace); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	n := &Node{Proc: "/proc", Cgroup: cgroup, StateDir: state}
	report := containedReport{Statuses: n.Reconcile(context.Background(), []Fault{fault(KindFreeze)})}
	report.Command, _ = read("/proc/self/comm")
	_ = json.NewEncoder(os.Stdout).Encode(report)
}

// contained returns the attributes of a process with a new cgroup namespace, whose root is the directory. Runtimes
// start containers this way on cgroup v2.
func contained(t *testing.T, dir string) *syscall.SysProcAttr {
	t.Helper()
	require.NoError(t, os.MkdirAll(dir, 0o755))
	group, err := os.Open(dir)
	require.NoError(t, err)
	t.Cleanup(func() { _ = group.Close() })
	return &syscall.SysProcAttr{UseCgroupFD: true, CgroupFD: int(group.Fd()), Unshareflags: syscall.CLONE_NEWCGROUP}
}

// The node is a container with a cgroup namespace, and the agent is a container in it with another one.
func TestJoinCgroupNamespace_MakesOtherPodsFreezable(t *testing.T) {
	r := newRig(t, "unified")
	root := r.groups["unified"]
	server := r.start(testUID, "c1", nil, "cat")
	nodeInit := r.start("none", "init", contained(t, root), "cat")
	self, err := os.Executable()
	require.NoError(t, err)
	namespace := fmt.Sprintf("/proc/%d/ns/cgroup", nodeInit.Process.Pid)
	agent := exec.CommandContext(t.Context(), self, containedWord, namespace, r.node.Cgroup, r.node.StateDir)
	agent.SysProcAttr = contained(t, filepath.Join(root, podPath(otherUID), "agent"))
	agent.Stderr = os.Stderr
	out, err := agent.Output()
	require.NoError(t, err)
	var report containedReport
	require.NoError(t, json.Unmarshal(out, &report))
	require.Len(t, report.Statuses, 1)
	require.Equal(t, StateActive, report.Statuses[0].State, report.Statuses[0].Message)
	require.Equal(t, content(t, "/proc/self/comm"), report.Command, "the node finds the agent by its name")
	require.False(t, server.answers(t, shortTimeout))
	none(t, r.node)
	require.True(t, server.prints("ping", longTimeout))
}
