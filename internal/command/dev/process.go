package dev

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"syscall"
	"time"
)

// Process is a command with all programs that it starts.
type Process struct {
	Args   []string
	Folder string
	Env    []string
	// Line gets each line that the command prints.
	Line func(text string)
}

// guard runs a command. If pawskind dies, the kernel closes the pipe that is file 3, and guard ends the command with
// all programs that it has started.
const guard = `"$@" 3<&- & app=$!
{ cat <&3; kill -TERM 0; } >/dev/null 2>&1 &
wait $app`

// stopTimeout is how long a command may take to end after the signal.
const stopTimeout = 10 * time.Second

// Run runs the command until it ends or the context does. A command that ends by the signal is no error.
func (p Process) Run(ctx context.Context) error {
	if _, err := exec.LookPath(p.Args[0]); err != nil {
		return err
	}
	alive, held, err := os.Pipe()
	if err != nil {
		return err
	}
	defer func() { _ = held.Close() }()
	command := exec.Command("sh", append([]string{"-c", guard, "sh"}, p.Args...)...)
	command.ExtraFiles = []*os.File{alive}
	command.Dir, command.Env = p.Folder, p.Env
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // npm and mvn start others
	reader, writer := io.Pipe()
	command.Stdout, command.Stderr = writer, writer
	err = command.Start()
	_ = alive.Close()
	if err != nil {
		return err
	}
	read := make(chan struct{})
	go func() {
		defer close(read)
		lines := bufio.NewScanner(reader)
		lines.Buffer(nil, 1<<20)
		for lines.Scan() {
			p.Line(lines.Text())
		}
		_, _ = io.Copy(io.Discard, reader)
	}()
	var result error
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		result = command.Wait()
		_ = writer.Close()
	}()
	select {
	case <-ended:
		<-read
		return result
	case <-ctx.Done():
	}
	_ = syscall.Kill(-command.Process.Pid, syscall.SIGTERM)
	select {
	case <-ended:
	case <-time.After(stopTimeout):
		_ = syscall.Kill(-command.Process.Pid, syscall.SIGKILL)
		<-ended
	}
	<-read
	return nil
}

// ExitStatus returns the exit status in an error of Run.
func ExitStatus(err error) int {
	var exit *exec.ExitError
	switch {
	case err == nil:
		return 0
	case errors.As(err, &exit):
		return exit.ExitCode()
	case errors.Is(err, exec.ErrNotFound):
		return 127
	}
	return 1
}
