package snapshotstore

import (
	"bufio"
	"cmp"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

//go:embed copy.sh
var copySource string

var copyScript = patroni.UnusedWAL + copySource

// Copier copies folders whose files belong to the users of containers.
type Copier struct {
	Data datadir.Place
	// Target is the place of the copy, if it is that of another project.
	Target *datadir.Place
	// Image has a shell and GNU's tools.
	Image string
	// Freeze stops the servers that write to a folder. Thaw continues them, and does nothing if they run.
	Freeze, Thaw func() error
}

// Copied describes a complete copy.
type Copied struct {
	// Time is when the servers were frozen, Frozen for how long.
	Time   time.Time
	Frozen time.Duration
	// Bytes is the use of the disk.
	Bytes int64
}

// Copy copies a folder as it is at one instant. The servers are frozen only for the end of the copy.
func (c Copier) Copy(ctx context.Context, from, to string) (Copied, error) {
	var result Copied
	target := cmp.Or(c.Target, &c.Data)
	if err := target.Mkdir(ctx, to); err != nil {
		return result, err
	}
	container := fmt.Sprintf("pawskind-copy-%d", os.Getpid())
	stdin, input, err := os.Pipe()
	if err != nil {
		return result, err
	}
	output, stdout, err := os.Pipe()
	if err != nil {
		_, _ = stdin.Close(), input.Close()
		return result, err
	}
	ended := make(chan error, 1)
	go func() {
		err := c.Data.Engine.Stream(ctx, stdin, stdout,
			"run", "--rm", "--interactive", "--name="+container, "--pull=never", "--network=none", "--user=0",
			"--security-opt=label=disable", "--volume="+c.Data.Source(from)+":/data:ro",
			"--volume="+target.Source(to)+":/copy", "--entrypoint=bash", c.Image, "-c", copyScript, "copy", "/data", "/copy")
		_, _ = stdin.Close(), stdout.Close()
		ended <- err
	}()
	for lines := bufio.NewScanner(output); err == nil && lines.Scan(); {
		switch lines.Text() {
		case "copied":
			result.Time = time.Now()
			err = c.Freeze()
			defer func() { _ = c.Thaw() }() // after an error or an interruption
			_, _ = fmt.Fprintln(input)
		case "complete":
			err = c.Thaw()
			result.Frozen = time.Since(result.Time)
		default:
			result.Bytes, err = strconv.ParseInt(lines.Text(), 10, 64)
		}
	}
	_, _ = input.Close(), output.Close()
	if err != nil || ctx.Err() != nil { // the end of the client does not stop the container
		_ = c.Data.Engine.Remove(context.WithoutCancel(ctx), container)
	}
	if err := errors.Join(err, <-ended); err != nil {
		return result, fmt.Errorf("copy %s: %w", from, err)
	}
	return result, c.Data.CopyDescriptions(from, to)
}
