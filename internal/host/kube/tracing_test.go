package kube

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestTracedApps(t *testing.T) {
	stack := project.Stack{Apps: []project.App{
		{Name: "api", Kind: project.KindSpringBoot}, {Name: "web", Kind: project.KindNextJS},
		{Name: "mail", Kind: project.KindImage}, {Name: "migrate", Kind: project.KindDockerfile, Once: true},
	}}
	apps, err := TracedApps(stack, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"api", "web"}, apps)
	apps, err = TracedApps(stack, []string{"mail"})
	require.NoError(t, err)
	require.Equal(t, []string{"mail"}, apps)
	for _, name := range []string{"migrate", "unknown"} {
		_, err = TracedApps(stack, []string{"api", name})
		require.ErrorContains(t, err, name)
	}
	_, err = TracedApps(project.Stack{}, nil)
	require.Error(t, err)
}
