package node

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/progress"
)

// compiledPerSecond is how many bytes of source Go compiles per second on a machine with two cores.
const compiledPerSecond = 200_000

// compilation tracks the progress of compiling the packages of all missing programs.
type compilation struct {
	task *progress.Task
	// sizes maps each package that is not compiled yet to the size of its sources in bytes.
	sizes       map[string]int64
	total, done int64
	packages    int
	program     string
}

// measure finds the packages that must be compiled and their sizes.
func (b *Image) measure(ctx context.Context, list []source) (*compilation, error) {
	c := &compilation{sizes: map[string]int64{}}
	for _, s := range list {
		if err := c.add(ctx, filepath.Join(b.Root, s.module), s); err != nil {
			return nil, err
		}
	}
	for _, size := range c.sizes {
		c.total += size
	}
	c.packages = len(c.sizes)
	c.task = b.Progress.Expect(time.Duration(c.total/compiledPerSecond) * time.Second)
	return c, nil
}

// add adds the packages of one program, as go list reports them.
func (c *compilation) add(ctx context.Context, folder string, s source) error {
	out, err := goTool(ctx, folder, "list", "-deps", "-json=ImportPath,Dir,GoFiles,Stale", "-tags", s.tags, s.pkg)
	if err != nil {
		return fmt.Errorf("list the packages of %s: %w", s.program, err)
	}
	decoder := json.NewDecoder(strings.NewReader(out))
	for {
		var p struct {
			ImportPath, Dir string
			GoFiles         []string
			Stale           bool
		}
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("list the packages of %s: %w", s.program, err)
		}
		if !p.Stale {
			continue
		}
		var size int64
		for _, name := range p.GoFiles {
			if info, err := os.Stat(filepath.Join(p.Dir, name)); err == nil {
				size += info.Size()
			}
		}
		c.sizes[p.ImportPath] = size
	}
}

// packageStarted records that the go command starts to compile a package.
func (c *compilation) packageStarted(path string) {
	size, found := c.sizes[path]
	if !found {
		return
	}
	delete(c.sizes, path)
	c.done += size
	c.show()
}

func (c *compilation) show() {
	done := c.packages - len(c.sizes)
	c.task.Advance(
		float64(c.done)/float64(max(c.total, 1)),
		"compiling %s (package %d of %d)",
		c.program,
		done,
		c.packages,
	)
}

// isPackage reports whether a line of go build -v is the path of a package, not a message.
func isPackage(line string) bool { return !strings.ContainsAny(line, " :") }

// goBuild runs go build and calls packageStarted for each package that it starts to compile.
func goBuild(ctx context.Context, folder string, packageStarted func(path string), args ...string) error {
	command := goCommand(ctx, folder, append([]string{"build", "-v"}, args...)...)
	reader, err := command.StderrPipe()
	if err != nil {
		return err
	}
	if err := command.Start(); err != nil {
		return err
	}
	var stderr strings.Builder
	lines := bufio.NewScanner(reader)
	for lines.Scan() {
		if line := lines.Text(); isPackage(line) {
			packageStarted(line)
		} else {
			stderr.WriteString(line + "\n")
		}
	}
	_, _ = io.Copy(io.Discard, reader) // a line that is too long must not block the command
	var failed *exec.ExitError
	if err := command.Wait(); errors.As(err, &failed) {
		return fmt.Errorf("%w: %s", err, tail(stderr.String(), 8))
	} else if err != nil {
		return err
	}
	return nil
}
