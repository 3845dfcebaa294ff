package pipeline

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci"
)

func TestRunsOfAGroupTakeTurns(t *testing.T) {
	p := &Pipeline{State: t.TempDir()}
	quiet := func(string) { require.Fail(t, "no run should wait") }
	first, err := p.lockGroup(t.Context(), &ci.Plan{Concurrency: "deploys"}, quiet)
	require.NoError(t, err)
	other, err := p.lockGroup(t.Context(), &ci.Plan{Concurrency: "docs"}, quiet)
	require.NoError(t, err)
	other()
	none, err := p.lockGroup(t.Context(), &ci.Plan{}, quiet)
	require.NoError(t, err)
	none()

	var message string
	second, err := p.lockGroup(t.Context(), &ci.Plan{Concurrency: "Deploys"}, func(text string) {
		message = text
		first()
	})
	require.NoError(t, err)
	require.Contains(t, message, "Waiting for another run of the group")
	second()
}

func TestLockGroup_CancelsTheActiveRun(t *testing.T) {
	p := &Pipeline{State: t.TempDir()}
	plan := &ci.Plan{Concurrency: "ci-main", CancelInProgress: true}
	first, err := p.lockGroup(t.Context(), plan, func(string) {})
	require.NoError(t, err)
	// This process stands for the active run.
	process := exec.Command("sleep", "600")
	require.NoError(t, process.Start())
	files, err := filepath.Glob(filepath.Join(p.State, "concurrency", "*"))
	require.NoError(t, err)
	require.Len(t, files, 1)
	require.NoError(t, os.WriteFile(files[0], []byte(strconv.Itoa(process.Process.Pid)), 0o600))
	var message string
	second, err := p.lockGroup(t.Context(), plan, func(text string) {
		message = text
		require.ErrorContains(t, process.Wait(), "interrupt")
		first()
	})
	require.NoError(t, err)
	require.Contains(t, message, "is cancelled")
	second()
}
