package main

import (
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/problem"
)

func TestExitAfterSIGTERM_EndsACommandThatHangs(t *testing.T) {
	if os.Getenv("HANGS") != "" {
		exitAfterSIGTERM(time.Millisecond)
		require.NoError(t, syscall.Kill(os.Getpid(), syscall.SIGTERM))
		<-t.Context().Done()
	}
	command := exec.Command(os.Args[0], "-test.timeout=1m", "-test.run="+t.Name())
	command.Env = append(os.Environ(), "HANGS=1")
	require.Error(t, command.Run())
	require.Equal(t, problem.ExitInterrupted, command.ProcessState.ExitCode())
}
