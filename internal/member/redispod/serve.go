package redispod

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"

	"github.com/paws360/pawskind/internal/member/inpod"
)

// handingOver is the file that StopServer locks during a handover.
var handingOver = "/tmp/handing-over"

// serve runs the server and returns its exit status, as a shell does. On SIGTERM it waits for the end of a handover
// before it stops the server, which would otherwise end in the middle of it. After a forced deletion there are two
// seconds for that. From its start on, only the server holds the lock.
func (m *member) serve(lock *os.File, started func()) (int, error) {
	syscall.Umask(0o077)
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM)
	server := exec.Command("redis-server", m.configFile())
	server.Stdout, server.Stderr = os.Stdout, os.Stderr
	server.ExtraFiles = []*os.File{lock}
	server.Env = append(os.Environ(), m.names.Environment()...)
	if err := server.Start(); err != nil {
		return 0, fmt.Errorf("start Redis: %w", err)
	}
	_ = lock.Close()
	go started()
	go func() {
		if err := m.syncFiles(); err != nil {
			m.logf("the server ends, because its data cannot be stored: %v", err)
			_ = server.Process.Kill()
		}
	}()
	go func() {
		<-terminated
		if lock, err := inpod.Lock(handingOver, inpod.Forever); err == nil {
			_ = lock.Close()
		}
		_ = server.Process.Signal(syscall.SIGTERM)
	}()
	return reap(server.Process.Pid)
}

// reap waits for a process and returns its exit status. As the first process of a container, this one also has to
// collect those whose parents have ended.
func reap(pid int) (int, error) {
	for {
		var status syscall.WaitStatus
		ended, err := syscall.Wait4(-1, &status, 0, nil)
		switch {
		case errors.Is(err, syscall.EINTR):
		case err != nil:
			return 0, fmt.Errorf("wait for Redis: %w", err)
		case ended == pid && status.Signaled():
			return 128 + int(status.Signal()), nil
		case ended == pid:
			return status.ExitStatus(), nil
		}
	}
}
