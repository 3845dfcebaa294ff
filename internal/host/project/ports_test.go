package project

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWith_KeepsPortsForEachCluster(t *testing.T) {
	root := t.TempDir()
	require.NoError(
		t,
		os.WriteFile(filepath.Join(root, File), []byte("ports: auto\napps:\n  web: {hostPort: 3000}\n"), 0o644),
	)
	load := func(name string) *Config {
		c, err := Load(root, nil, map[string]string{"name": name})
		require.NoError(t, err)
		c = c.With(Stack{Apps: slices.Clone(c.Apps)}, nil)
		require.NoError(t, errors.Join(c.Unread, c.KeepPorts()))
		return c
	}
	first := load("main")
	require.NotEqual(t, 5432, first.Ports.Postgres)
	require.NotEqual(t, 3000, first.HostPort("web"))
	again := load("main")
	require.Equal(t, first.Ports, again.Ports, "other commands find the databases")
	require.Equal(t, first.HostPort("web"), again.HostPort("web"))
	other := load("feature")
	require.True(t, other.reserved(nil)[first.Ports.Postgres], "the first cluster does not run, so its port is free")
	require.NotEqual(t, first.Ports.Postgres, other.Ports.Postgres)
}

func TestWith_MakesRoomForRoutes(t *testing.T) {
	c, err := Load(t.TempDir(), nil, map[string]string{"ports.redis": "6380"})
	require.NoError(t, err)
	c = c.With(Stack{Routes: []Route{{Ports: []RoutePort{{HostPort: 5432}, {HostPort: 6380}}}}}, nil)
	require.Equal(t, 15432, c.Ports.Postgres)
	require.Equal(t, []RoutePort{{HostPort: 5432}, {}}, c.Stack.Routes[0].Ports, "the user's setting counts first")
}

func TestWith_LeavesThePortsOfItsArgument(t *testing.T) {
	c, err := Load(t.TempDir(), nil, map[string]string{"ports": AutoPorts})
	require.NoError(t, err)
	stack := Stack{
		Apps:   []App{{Name: "web", HostPort: 3000, Container: &Container{Ports: []Port{{Port: 1, HostPort: 3001}}}}},
		Routes: []Route{{Ports: []RoutePort{{HostPort: 3002}}}},
	}
	require.NotEqual(t, 3000, c.With(stack, nil).HostPort("web"))
	require.Equal(t, []int{3000, 3001, 3002},
		[]int{stack.Apps[0].HostPort, stack.Apps[0].OtherPorts()[0].HostPort, stack.Routes[0].Ports[0].HostPort})
}
