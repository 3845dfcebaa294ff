package sources

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/budget"
)

// helmLimits starts a program with the limits of a reader. A system that lacks a limit, or has a lower one, refuses it.
var helmLimits = fmt.Sprintf(`ulimit -t %.0f 2>/dev/null; ulimit -d %d 2>/dev/null; exec "$@"`,
	budget.MaxCPU.Seconds(), budget.MaxMemory>>10)

var outOfMemory = regexp.MustCompile(`(?m)^fatal error: .*(out of memory|cannot allocate memory)`)

// runHelm returns what helm prints for the chart with this name.
func runHelm(ctx context.Context, b *budget.Budget, source string, command []string) ([]byte, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	helm := exec.CommandContext(ctx, "/bin/sh", append([]string{"-c", helmLimits, "sh"}, command...)...)
	var stderr bytes.Buffer
	helm.Stderr, helm.WaitDelay = &stderr, time.Second
	stdout, err := helm.StdoutPipe()
	if err == nil {
		err = helm.Start()
	}
	if err != nil {
		return nil, fmt.Errorf("render %s: %w", source, err)
	}
	out, err := io.ReadAll(io.LimitReader(stdout, budget.MaxBytes+1))
	if len(out) > budget.MaxBytes {
		stop()
	}
	err = errors.Join(err, helm.Wait())
	b.Bytes(len(out))
	switch state := helm.ProcessState; {
	case err == nil:
		return out, nil
	case outOfMemory.Match(stderr.Bytes()):
		return nil, &budget.Error{File: source, Limit: budget.Memory}
	case state.UserTime()+state.SystemTime() > budget.MaxCPU-time.Second: // the kernel counts in ticks
		return nil, &budget.Error{File: source, Limit: budget.CPU}
	}
	cause, _, _ := strings.Cut(strings.TrimPrefix(stderr.String(), "Error: "), "\n\n") // the rest advises --debug
	return nil, fmt.Errorf("render %s: %s. If your pipeline passes values with --set, "+
		"write them into the file of values", source, strings.Join(strings.Fields(cause), " "))
}
