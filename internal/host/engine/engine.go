// Package engine detects the container engine, Docker or Podman, and runs its command line.
package engine

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

// Engine is a container engine that responds.
type Engine struct {
	// Kind is docker or podman, which is also the name of the command.
	Kind string `json:"kind"`
	// Version is the server's version.
	Version string `json:"version"`
	// Root is the engine's data folder.
	Root string `json:"root"`
	// CPUs and MemoryBytes are the resources available to containers.
	CPUs        int   `json:"cpus"`
	MemoryBytes int64 `json:"memoryBytes"`
	// CgroupVersion is 1 or 2.
	CgroupVersion string `json:"cgroupVersion"`
	// Rootless is set if the engine runs without the rights of root.
	Rootless bool `json:"-"`
	// InMachine is set if the engine runs in a virtual machine on this one.
	InMachine bool `json:"-"`
	// Architecture is that of the containers, in Go's words: amd64 or arm64.
	Architecture string `json:"-"`
	// Storage is the storage driver, such as overlay2 or zfs.
	Storage string `json:"-"`
	// Undelegated are the cgroup controllers that kind needs and an engine without root cannot use.
	Undelegated []string `json:"-"`
}

// ErrNone means that neither engine is installed.
var ErrNone = errors.New("neither docker nor podman is installed")

// Detect returns the named engine, or for auto the first one that works. The error explains why
// none works.
func Detect(ctx context.Context, provider string) (*Engine, error) {
	kinds := []string{provider}
	if provider == "" || provider == "auto" {
		kinds = []string{"docker", "podman"}
	}
	var reasons []error
	for _, kind := range kinds {
		if _, err := exec.LookPath(kind); err != nil {
			continue
		}
		e, err := inspect(ctx, kind)
		if err == nil {
			return e, nil
		}
		reasons = append(reasons, err)
	}
	if len(reasons) == 0 {
		return nil, ErrNone
	}
	return nil, errors.Join(reasons...)
}

// ChecksHealth reports whether the engine runs containers' health checks. Podman needs systemd for
// that (podman-healthcheck-run(1)).
func (e *Engine) ChecksHealth() bool {
	if e.Kind != "podman" || runtime.GOOS != "linux" {
		return true
	}
	_, err := os.Stat("/run/systemd/system") // sd_booted(3)
	return err == nil
}

// Remove kills and removes a container and its anonymous volumes.
func (e *Engine) Remove(ctx context.Context, container string) error {
	return e.Run(ctx, e.removeArguments(container)...)
}

// removeArguments returns the arguments of rm. By default Podman waits ten seconds for the
// container's process.
func (e *Engine) removeArguments(container string) []string {
	args := []string{"rm", "--force", "--volumes"}
	if e.Kind == "podman" {
		args = append(args, "--time", "0")
	}
	return append(args, container)
}

// RemoveNetwork removes a network that no container uses. Docker would also remove the network of
// stopped containers, which could then not start again.
func (e *Engine) RemoveNetwork(ctx context.Context, name string) error {
	users, err := e.Output(ctx, "ps", "--all", "--quiet", "--filter", "network="+name)
	if err != nil || len(bytes.TrimSpace(users)) > 0 {
		return err
	}
	return e.Run(ctx, "network", "rm", name)
}

// Run runs an engine command. An error contains what the command printed to stderr.
func (e *Engine) Run(ctx context.Context, args ...string) error {
	_, err := e.Output(ctx, args...)
	return err
}

// Output runs an engine command and returns its output.
func (e *Engine) Output(ctx context.Context, args ...string) ([]byte, error) {
	var out bytes.Buffer
	err := e.Stream(ctx, nil, &out, args...)
	return out.Bytes(), err
}

// Stream runs an engine command with the given input and output. With a context that nobody can cancel, signals to
// pawskind do not reach the command either. For exec with an input, use Exec.
func (e *Engine) Stream(ctx context.Context, in io.Reader, out io.Writer, args ...string) error {
	command := exec.CommandContext(ctx, e.Kind, args...)
	if ctx.Done() == nil { // Ctrl-C in a terminal ends all processes of the group
		command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	}
	var stderr bytes.Buffer
	command.Stdin, command.Stdout, command.Stderr = in, out, &stderr
	if err := command.Run(); err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return fmt.Errorf("%s %s: %w: %s", e.Kind, args[0], err, errorLine(stderr.String()))
	}
	return nil
}

// Save writes an archive of the images with their names.
func (e *Engine) Save(ctx context.Context, out io.Writer, refs ...string) error {
	if err := e.Stream(ctx, nil, out, e.saveArguments(refs)...); err != nil {
		return fmt.Errorf("save %s: %w", strings.Join(refs, ", "), err)
	}
	return nil
}

// saveArguments returns the arguments of save. Without --multi-image-archive, Podman would treat
// every further name as another name of the first image. Source: podman-save(1),
// "--multi-image-archive".
func (e *Engine) saveArguments(refs []string) []string {
	args := []string{"save"}
	if e.Kind == "podman" {
		args = append(args, "--multi-image-archive")
	}
	return append(args, refs...)
}

// HasImage reports whether the engine has the image.
func (e *Engine) HasImage(ctx context.Context, ref string) bool {
	return e.Run(ctx, "image", "inspect", ref) == nil
}

// errorLine returns the most useful line of an error output: the daemon's answer, an error of PostgreSQL, or else the
// last line before that of kubectl exec.
func errorLine(stderr string) string {
	lines := strings.Split(strings.TrimSpace(stderr), "\n")
	if len(lines) > 1 && strings.HasPrefix(lines[len(lines)-1], "command terminated with exit code") {
		lines = lines[:len(lines)-1]
	}
	for _, line := range lines {
		if answer, found := strings.CutPrefix(line, "Error response from daemon: "); found {
			return answer
		}
	}
	for _, line := range slices.Backward(lines) {
		if strings.Contains(line, "ERROR:  ") {
			return line
		}
	}
	return lines[len(lines)-1]
}
