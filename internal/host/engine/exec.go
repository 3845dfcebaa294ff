package engine

import (
	"bufio"
	"context"
	"errors"
	"io"
	"slices"
)

// Target is a container or a pod in which commands run.
type Target interface {
	// Exec returns the engine's arguments that run a command with these flags of exec.
	Exec(flags []string, command ...string) []string
}

// Container is the name of a running container.
type Container string

// Exec implements Target.
func (c Container) Exec(flags []string, command ...string) []string {
	return slices.Concat([]string{"exec"}, flags, []string{string(c)}, command)
}

// Process says where a command runs, and what it reads and writes.
type Process struct {
	Target Target
	// In and Out can be nil.
	In  io.Reader
	Out io.Writer
}

// Exec runs a command once its input has begun or ended. An empty input is not attached: it can end before
// containerd's shim has opened the FIFO for it, and the command would then wait for EOF forever.
func (e *Engine) Exec(ctx context.Context, p Process, command ...string) error {
	if p.In != nil {
		in := bufio.NewReader(p.In)
		_, err := in.Peek(1)
		if err == nil {
			return e.Stream(ctx, in, p.Out, p.Target.Exec([]string{"-i"}, command...)...)
		}
		if !errors.Is(err, io.EOF) {
			return err
		}
	}
	return e.Stream(ctx, nil, p.Out, p.Target.Exec(nil, command...)...)
}
