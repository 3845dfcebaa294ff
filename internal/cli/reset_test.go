package cli

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine/enginetest"
)

func TestReset_SaysWhetherTheSecretsStay(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	t.Chdir(t.TempDir())
	enginetest.New(t, "docker", `info*) echo '{"ServerVersion": "28.1.0"}' ;;`)
	const reset = "reset --provider docker --confirm " + Phrase
	runWithoutTerminal(t, "secrets generate")
	require.NoError(t, os.MkdirAll(".local/data/other/paws360/data-etcd-1/member", 0o755))
	require.Contains(t, runWithoutTerminal(t, reset), "The secrets stay")
	require.NoError(t, os.RemoveAll(".local/data/other"))
	require.Contains(t, runWithoutTerminal(t, reset), "generated secrets are deleted")
}
