package e2e

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// TC-030: the documented make targets work and return pawskind's exit status.
func TestTC030SingleCommands(t *testing.T) {
	in(t, alone)
	environment := []string{"PAWSKIND_CONFIG=" + filepath.Join(home, "pawskind.yaml"), "MAKEFLAGS="}
	healthy(t, time.Minute)
	for _, target := range []string{"local-health", "local-status"} {
		r := command(t, checkout, environment, "make", "--no-print-directory", target)
		require.Zero(t, r.code, r.all())
	}
	r := command(t, checkout, environment, "make", "--no-print-directory", "local-logs", "SERVICE=backend",
		"FLAGS=--tail=5")
	require.Zero(t, r.code, r.all())
	require.NotEmpty(t, r.stdout)
	r = command(t, checkout, environment, "make", "--no-print-directory", "local-restart", "SERVICE=frontend",
		"FLAGS=--yes")
	require.Zero(t, r.code, r.all())
	healthy(t, 2*time.Minute)
	r = command(t, checkout, environment, "make", "--no-print-directory", "local-restart", "SERVICE=nonsense",
		"FLAGS=--yes")
	require.NotZero(t, r.code)
	require.Contains(t, r.all(), "nonsense")
}
