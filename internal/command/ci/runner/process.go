package runner

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

// command is a command of a step.
type command struct {
	args []string
	env  map[string]string
	dir  string
	out  io.Writer
}

// grace is how long a process group has to end after each signal. drain is how long to wait for
// remaining output if a background process keeps the pipe open.
const (
	grace = 2 * time.Second
	drain = 200 * time.Millisecond
)

// errMissing means that the program was not found.
var errMissing = errors.New("not installed")

// exitStatus is the error of a command that ended with another status than 0.
type exitStatus int

// Error has GitHub's wording.
func (s exitStatus) Error() string {
	return fmt.Sprintf("Process completed with exit code %d.", int(s))
}

// onHost runs a command on the host. Its processes form a group, which is stopped when the context
// ends. Processes that leave the group are killed when the leg ends.
func (m *machine) onHost(ctx context.Context, c command) error {
	program, err := lookPath(c.args[0], c.env["PATH"])
	if err != nil {
		return err
	}
	reader, writer, err := os.Pipe()
	if err != nil {
		return fmt.Errorf("create a pipe for %s: %w", c.args[0], err)
	}
	// The pipe is read until the last process closes it: a closed pipe would kill servers that run in the background.
	read := make(chan struct{})
	m.readers.Go(func() {
		defer close(read)
		_, _ = io.Copy(c.out, reader)
		_ = reader.Close()
	})
	process := exec.Command(program, c.args[1:]...)
	process.Dir, process.Stdout, process.Stderr = c.dir, writer, writer
	for _, name := range slices.Sorted(maps.Keys(c.env)) {
		process.Env = append(process.Env, name+"="+c.env[name])
	}
	process.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	err = process.Start()
	_ = writer.Close()
	if err != nil {
		return fmt.Errorf("start %s: %w", c.args[0], err)
	}
	err = wait(ctx, process)
	select { // a process in the background may hold the output open
	case <-read:
	case <-time.After(drain):
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	exit, is := errors.AsType[*exec.ExitError](err)
	if !is {
		return err
	}
	if status := exit.Sys().(syscall.WaitStatus); status.Signaled() {
		return exitStatus(128 + status.Signal())
	}
	return exitStatus(exit.ExitCode())
}

// wait waits for a process. If the context ends first, it ends the process group as GitHub's runner does: with SIGINT,
// then SIGTERM, then SIGKILL.
func wait(ctx context.Context, process *exec.Cmd) error {
	ended := make(chan error, 1)
	go func() { ended <- process.Wait() }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	group := -process.Process.Pid
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM} {
		_ = syscall.Kill(group, signal) // it may have ended
		select {
		case err := <-ended:
			_ = syscall.Kill(group, syscall.SIGKILL)
			return err
		case <-time.After(grace):
		}
	}
	_ = syscall.Kill(group, syscall.SIGKILL)
	return <-ended
}

// lookPath finds a program on the given PATH instead of this process's.
func lookPath(name, path string) (string, error) {
	if strings.Contains(name, "/") {
		return name, nil
	}
	for _, dir := range filepath.SplitList(path) {
		file := filepath.Join(dir, name)
		if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0 {
			return file, nil
		}
	}
	return "", fmt.Errorf("%s: %w", name, errMissing)
}
