package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
)

func TestAppSpec_ProbesNoPortOfAWorker(t *testing.T) {
	spec := appSpec(project.App{Name: "worker", Kind: project.KindPython, Health: "process"}, project.Stack{}, "")
	require.Equal(t, v1alpha1.AppHealthSpec{Path: "process", ReadinessPath: "process", LivenessPath: "process"},
		spec.Health)
}
