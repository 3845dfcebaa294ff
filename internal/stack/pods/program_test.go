package pods

import (
	"testing"

	"github.com/stretchr/testify/require"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"
)

func TestCarryProgram(t *testing.T) {
	spec := coreac.PodSpec().WithContainers(coreac.Container().WithName("redis"))
	CarryProgram(spec, "operator")
	require.Equal(t, []string{"/member", "install", "/program/member"}, spec.InitContainers[0].Command)
	mount := spec.Containers[0].VolumeMounts[0]
	require.Equal(t, Program, *mount.MountPath)
	require.Equal(t, "member", *mount.SubPath)
}
