package images

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
)

// Build arguments come from the Compose file of a cloned repository. In the environment of the engine's command, some
// of them would run programs on this machine.
func TestCommand_PassesNoVariablesThatAffectTheEngine(t *testing.T) {
	b := &Builder{Engine: &engine.Engine{Kind: "docker"}}
	args := map[string]string{"LD_PRELOAD": "/repo/evil.so", "DOCKER_HOST": "tcp://evil", "VERSION": "1", "NPM_TOKEN": "x"}
	command := b.command(t.Context(), Image{Args: args}, "a:1", false)
	for _, variable := range command.Env {
		require.NotContains(t, variable, "evil")
	}
	require.Contains(t, command.Args, "LD_PRELOAD=/repo/evil.so")
	require.Contains(t, command.Args, "VERSION=1")
	require.Contains(t, command.Args, "NPM_TOKEN")
	require.True(t, slices.ContainsFunc(command.Env, func(v string) bool { return strings.HasPrefix(v, "NPM_TOKEN=x") }))
}
