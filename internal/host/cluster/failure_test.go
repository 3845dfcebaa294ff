package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCauseIn_SkipsTheStackTrace(t *testing.T) {
	const trace = "k8s.io/kubernetes/cmd/kubeadm/app/cmd/phases/workflow.(*Runner).Run.func1\n" +
		"\tk8s.io/kubernetes/cmd/kubeadm/app/cmd/phases/workflow/runner.go:262\nruntime.goexit\n\truntime/asm_amd64.s:1771\n"
	const waiting = "error: error execution phase wait-control-plane: the kubelet is not healthy after 4m0s"
	const check = "[ERROR SystemVerification]: missing required cgroups: cpu"
	for output, want := range map[string]string{
		"[kubelet-check] Waiting for a healthy kubelet\n" + waiting + "\n" + trace: waiting,
		"\t" + check + "\nerror: error execution phase preflight\n" + trace:        check,
		"docker: Error: no space\nSee 'docker run --help'.":                        "docker: Error: no space",
		"the node has ended\n": "the node has ended",
	} {
		require.Equal(t, want, causeIn(output))
	}
}
