package redispod

import (
	"bufio"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/member/inpod"
)

// TestMain lets the tests run serve in a process of its own, as it is the first one of a container.
func TestMain(m *testing.M) {
	folder := os.Getenv("SERVE")
	if folder == "" {
		os.Exit(m.Run())
	}
	handingOver = folder + "/handing-over"
	lock, err := inpod.Lock(folder+"/lock", 0)
	if err != nil {
		panic(err)
	}
	status, err := (&member{data: folder}).serve(lock, func() {})
	if err != nil {
		panic(err)
	}
	os.Exit(status)
}

// start runs serve with a script instead of redis-server.
func start(t *testing.T, server string) (folder string, process *exec.Cmd, lines *bufio.Scanner) {
	t.Helper()
	folder = t.TempDir()
	require.NoError(t, os.WriteFile(folder+"/redis-server", []byte("#!/bin/bash\n"+server), 0o755))
	process = exec.Command(os.Args[0])
	process.Env = []string{"SERVE=" + folder, "PATH=" + folder + ":" + os.Getenv("PATH")}
	output, err := process.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, process.Start())
	t.Cleanup(func() { _ = process.Process.Kill() })
	lines = bufio.NewScanner(output)
	return folder, process, lines
}

func TestServe_StopsTheServerAfterTheHandover(t *testing.T) {
	folder, process, lines := start(t, "trap 'echo stopping; exit 0' TERM\necho serving\n"+
		"while :; do read -rt 0.05 <> <(:); done")
	require.True(t, lines.Scan() && lines.Text() == "serving")
	handover, err := inpod.Lock(folder+"/handing-over", 0)
	require.NoError(t, err)
	_, err = inpod.Lock(folder+"/lock", 0)
	require.ErrorIs(t, err, inpod.ErrLocked, "the server holds the lock of its volume")

	require.NoError(t, process.Process.Signal(syscall.SIGTERM))
	stopped := make(chan bool, 1)
	go func() { stopped <- lines.Scan() && lines.Text() == "stopping" }()
	select {
	case <-stopped:
		t.Fatal("the server was stopped during the handover")
	case <-time.After(300 * time.Millisecond):
	}
	require.NoError(t, handover.Close())
	require.True(t, <-stopped)
	require.NoError(t, process.Wait())
}

func TestServe_ReturnsTheStatusOfTheServer(t *testing.T) {
	for script, status := range map[string]int{"exit 3": 3, "kill -KILL $$": 137} {
		_, process, lines := start(t, script)
		for lines.Scan() {
		}
		_ = process.Wait()
		require.Equal(t, status, process.ProcessState.ExitCode(), script)
	}
}

func TestJudgePods(t *testing.T) {
	for pods, verdict := range map[inpod.Counts]deletions{
		{All: 3, Deleting: 1}: onlyThisEnds,
		{All: 3, Deleting: 2}: othersEnd,
		{All: 3, Deleting: 3}: allEnd,
		{}:                    onlyThisEnds, // the token is no longer valid
	} {
		require.Equal(t, verdict, judgePods(pods), "%+v", pods)
	}
}

func TestHoldsData_CountsAllDatabases(t *testing.T) {
	require.True(t, holdsData("# Persistence\r\nloading:0\r\n# Keyspace\r\ndb1:keys=1,expires=0\r\n"))
	require.True(t, holdsData("# Persistence\r\nloading:1\r\n# Keyspace\r\n"))
	require.False(t, holdsData("# Persistence\r\nloading:0\r\nasync_loading:1\r\n# Keyspace\r\n"))
}
