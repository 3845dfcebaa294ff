package inject

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// Regression test: the agent once waited forever for a pod whose log was not read, and stopped
// undoing faults of the node.
func TestWriteNow_DoesNotWaitForAFullPipe(t *testing.T) {
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	defer func() { _ = reader.Close() }()
	defer func() { _ = writer.Close() }()
	file := fmt.Sprintf("/proc/self/fd/%d", writer.Fd())
	require.True(t, writeNow(file, "first"))
	got := make([]byte, 5)
	_, err = reader.Read(got)
	require.NoError(t, err)
	require.Equal(t, "first", string(got))

	fd, err := unix.Open(file, unix.O_WRONLY|unix.O_NONBLOCK, 0)
	require.NoError(t, err)
	for err == nil {
		_, err = unix.Write(fd, make([]byte, 4096))
	}
	require.ErrorIs(t, err, unix.EAGAIN)
	done := make(chan bool)
	go func() { done <- writeNow(file, "never read") }()
	select {
	case <-done:
	case <-time.After(10 * time.Second):
		t.Fatal("writeNow waits for a reader")
	}
}

func TestWriteNow_LeavesFilesAlone(t *testing.T) {
	name := filepath.Join(t.TempDir(), "log")
	require.NoError(t, os.WriteFile(name, []byte("first line\n"), 0o600))
	require.False(t, writeNow(name, "x"))
	content, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Equal(t, "first line\n", string(content))
}

// After a restart of the agent, a process number may have been reused.
func TestRestore_LeavesOtherProcessesAlone(t *testing.T) {
	proc := t.TempDir()
	n := &Node{Proc: proc}
	for pid, start := range map[int]int{7: 100, 8: 200} {
		folder := filepath.Join(proc, fmt.Sprint(pid))
		require.NoError(t, os.Mkdir(folder, 0o755))
		stat := fmt.Sprintf("%d (cat) S %s %d 0", pid, strings.TrimSpace(strings.Repeat("0 ", 18)), start)
		require.NoError(t, os.WriteFile(filepath.Join(folder, "stat"), []byte(stat), 0o600))
		require.NoError(t, os.WriteFile(filepath.Join(folder, "oom_score_adj"), []byte("1"), 0o600))
	}
	score := func(pid int) string { return n.procFile(pid, "oom_score_adj") }
	require.NoError(t, n.restore([]setting{
		{File: score(7), Old: "0", PID: 7, Start: 100},
		{File: score(8), Old: "0", PID: 8, Start: 150},
		{File: score(9), Old: "0", PID: 9, Start: 100},
	}))
	for pid, want := range map[int]string{7: "0", 8: "1"} {
		text, err := read(score(pid))
		require.NoError(t, err)
		require.Equal(t, want, text, "process %d", pid)
	}
}

// Regression test: a permanent read error once used a whole CPU core.
func TestRefuser_EndsWhenItCannotRead(t *testing.T) {
	folder, err := os.Open(t.TempDir()) // reading a folder fails
	require.NoError(t, err)
	r := &refuser{file: folder, over: make(chan struct{})}
	require.False(t, r.ended())
	go r.serve()
	require.Eventually(t, r.ended, 30*time.Second, 10*time.Millisecond)
	require.ErrorIs(t, folder.Close(), os.ErrClosed, "serve must close the file, or processes would wait for an answer")
}
