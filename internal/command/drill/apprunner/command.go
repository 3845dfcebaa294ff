package apprunner

import (
	"bytes"
	"context"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
)

// command runs the user's tests or load again and again. Its methods do nothing if it is nil.
type command struct {
	words  []string
	cancel context.CancelFunc
	done   chan struct{}

	mu   sync.Mutex
	runs []run
}

// run is a finished run of the command.
type run struct {
	start, end time.Time
	// failure is its exit status with its last line, or empty.
	failure string
}

func newCommand(words []string) (*command, error) {
	if len(words) == 0 {
		return nil, nil
	}
	if _, err := exec.LookPath(words[0]); err != nil {
		return nil, problem.New(problem.Usage, "there is no program %s", words[0])
	}
	return &command{words: words}, nil
}

func (c *command) start(ctx context.Context) {
	if c == nil {
		return
	}
	ctx, c.cancel = context.WithCancel(ctx)
	c.done = make(chan struct{})
	go func() {
		defer close(c.done)
		for err := error(nil); err == nil; err = sleep.For(ctx, roundInterval) {
			one := c.once(ctx)
			c.mu.Lock()
			c.runs = append(c.runs, one)
			c.mu.Unlock()
		}
	}()
}

func (c *command) once(ctx context.Context) run {
	one, output := run{start: time.Now()}, &tail{}
	cmd := exec.CommandContext(ctx, c.words[0], c.words[1:]...)
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = output, output, time.Second
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // npm and make do not pass a signal on
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	if err := cmd.Run(); err != nil && (cmd.ProcessState == nil || !cmd.ProcessState.Success()) {
		one.failure = strings.TrimSuffix(err.Error()+": "+firstComplaint(string(output.kept), nil), ": ")
	}
	one.end = time.Now()
	return one
}

// tail keeps the end of an output.
type tail struct{ kept []byte }

func (t *tail) Write(p []byte) (int, error) {
	if t.kept = append(t.kept, p...); len(t.kept) > 16<<10 {
		t.kept = bytes.Clone(t.kept[len(t.kept)-8<<10:])
	}
	return len(p), nil
}

// last returns the last finished run, if it began after a time.
func (c *command) last(after time.Time) (run, bool) {
	if c == nil {
		return run{}, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.runs) == 0 || c.runs[len(c.runs)-1].start.Before(after) {
		return run{}, false
	}
	return c.runs[len(c.runs)-1], true
}

func (c *command) stop() {
	if c != nil && c.cancel != nil {
		c.cancel()
		<-c.done
	}
}
