package dev

import (
	"context"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRun_ReturnsTheStatusAndAllLines(t *testing.T) {
	var lines []string
	process := Process{
		Args: []string{"sh", "-c", "echo one; echo two >&2; exit 3"},
		Line: func(s string) { lines = append(lines, s) },
	}
	err := process.Run(t.Context())
	require.Equal(t, 3, ExitStatus(err))
	require.ElementsMatch(t, []string{"one", "two"}, lines)
	require.Equal(t, 127, ExitStatus(Process{Args: []string{"no-such-command"}}.Run(t.Context())))
}

func TestRun_StopsWhatTheCommandStarted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var lines []string
	process := Process{Args: []string{"sh", "-c", "(sleep 60 && echo slept) & echo started; wait"}, Line: func(s string) {
		lines = append(lines, s)
		cancel()
	}}
	require.NoError(t, process.Run(ctx))
	require.NotContains(t, lines, "slept")
}

// The test binary runs a command as pawskind does, and is killed.
func TestRun_EndsTheCommandIfThisProgramIsKilled(t *testing.T) {
	if os.Getenv("RUN_A_COMMAND") != "" {
		_ = Process{
			Args: []string{"sh", "-c", "echo $$; exec sleep 60"},
			Line: func(s string) { println(s) },
		}.Run(
			t.Context(),
		)
		return
	}
	program := exec.Command(os.Args[0], "-test.run", "^"+t.Name()+"$")
	program.Env = append(os.Environ(), "RUN_A_COMMAND=1")
	stderr, err := program.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, program.Start())
	line := make([]byte, 20)
	n, err := stderr.Read(line)
	require.NoError(t, err)
	pid := strings.TrimSpace(string(line[:n]))
	require.NoError(t, program.Process.Signal(syscall.SIGKILL))
	_ = program.Wait()
	require.Eventually(
		t,
		func() bool { return exec.Command("kill", "-0", pid).Run() != nil },
		5*time.Second,
		20*time.Millisecond,
	)
}
