package shell

import (
	"errors"
	"io"
	"os"

	"golang.org/x/sys/unix"
	"golang.org/x/term"
)

// inputFlags returns the flags of exec for a client with this input and output. Like engine.Exec, it does not attach an
// empty input. But it cannot wait for the input: a client with a statement in its arguments may never get any.
func inputFlags(in, out *os.File) []string {
	typed := term.IsTerminal(int(in.Fd()))
	switch {
	case typed && term.IsTerminal(int(out.Fd())):
		return []string{"-it"}
	case !typed && isEmpty(in):
		return nil
	}
	return []string{"-i"}
}

// isEmpty reports whether an input is known to be empty, without consuming it. Only Linux reports that for a pipe.
func isEmpty(in *os.File) bool {
	if _, err := in.ReadAt(make([]byte, 1), 0); errors.Is(err, io.EOF) {
		return true
	}
	pipe := []unix.PollFd{{Fd: int32(in.Fd()), Events: unix.POLLIN}}
	_, err := unix.Poll(pipe, 0)
	return err == nil && pipe[0].Revents == unix.POLLHUP
}
