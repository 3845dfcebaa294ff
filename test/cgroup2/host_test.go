// Package cgroup2 injects every fault into a pod on a kernel with cgroup v2, whatever this machine has. It boots the
// node image under QEMU, with systemd, containerd and a kubelet without an API server. The test program itself is the
// agent and the target there. Run it with make test-cgroup2.
package cgroup2

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/test/slice"
)

func TestGuest(t *testing.T) {
	slice.Of(t, "cgroup2")
	image := os.Getenv("PAWSKIND_GUEST_IMAGE")
	require.NotEmpty(t, image, "make test-cgroup2 builds the image")
	files := t.TempDir()
	self, err := os.Executable()
	require.NoError(t, err)
	require.NoError(t, os.CopyFS(files, os.DirFS("testdata")))
	require.NoError(t, exec.CommandContext(t.Context(), "cp", self, filepath.Join(files, "test")).Run())
	require.NoError(t, os.WriteFile(filepath.Join(files, "agent.yaml"), agentPod(t), 0o644))
	var console bytes.Buffer
	boot := exec.CommandContext(t.Context(), "bash", "boot.sh", image, files, t.TempDir())
	boot.Stdout = io.MultiWriter(&console, os.Stdout)
	boot.Stderr = os.Stderr
	require.NoError(t, boot.Run())
	require.True(t, strings.Contains(console.String(), "--- PASS: TestFaults "), "the test in the guest has not passed")
}

// agentPod returns a static pod with the rights, limits and mounts of the real agent, which runs TestFaults.
func agentPod(t *testing.T) []byte {
	t.Helper()
	manifests, err := os.ReadFile("../../config/agent/agent.yaml")
	require.NoError(t, err)
	var agents appsv1.DaemonSet
	for document := range strings.SplitSeq(string(manifests), "\n---\n") {
		if strings.Contains(document, "\nkind: DaemonSet\n") {
			require.NoError(t, yaml.Unmarshal([]byte(document), &agents))
		}
	}
	spec := agents.Spec.Template.Spec
	spec.ServiceAccountName = ""
	spec.RestartPolicy = corev1.RestartPolicyNever
	spec.Containers[0].Image = "PAUSE_IMAGE"
	spec.Containers[0].Command = []string{stateDir + "/test", "-test.run=TestFaults", "-test.v"}
	spec.Containers[0].Env = []corev1.EnvVar{{Name: roleVariable, Value: "agent"}}
	pod, err := yaml.Marshal(corev1.Pod{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"},
		ObjectMeta: metav1.ObjectMeta{Name: "agent"},
		Spec:       spec,
	})
	require.NoError(t, err)
	return pod
}
