package runner

import (
	"context"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"github.com/paws360/pawskind/internal/command/ci/tree"
	"github.com/paws360/pawskind/internal/host/engine"
)

// machine is where the commands of a leg run: this host, or a container. The leg's folder has the
// same path in both, so no path needs translation.
type machine struct {
	// folder contains all files of the leg. private is a folder that no container can access.
	folder, private string
	// disk accesses the files in folder.
	disk tree.Disk
	// tracking marks the leg's processes.
	tracking string
	// engine runs the leg's container, and is nil for a leg on the host.
	engine *engine.Engine
	// readers copy the output of commands until the last process has ended.
	readers sync.WaitGroup
	// numbers is the number of the last file that next named.
	numbers int
}

func (m *machine) path(name string) string { return filepath.Join(m.folder, name) }
func (m *machine) workspace() string       { return m.path("work") }
func (m *machine) temp() string            { return m.path("temp") }
func (m *machine) home() string            { return m.path("home") }

// next returns a new path for a file or a folder of a step.
func (m *machine) next(name string) string {
	m.numbers++
	return m.path(filepath.Join("files", name+strconv.Itoa(m.numbers)))
}

// name returns a name for containers and images of the leg.
func (m *machine) name() string { return strings.ToLower(m.tracking[len(m.tracking)-12:]) }

func (m *machine) containerName() string { return "pawskind-ci-" + m.name() }
func (m *machine) contained() bool       { return m.engine != nil }

// resolve returns the absolute path for a path in an action's input.
func (m *machine) resolve(path string) string {
	if path == "~" || strings.HasPrefix(path, "~/") {
		path = m.home() + path[1:]
	}
	return inFolder(m.workspace(), path)
}

// exec runs a command in the container, or on the host if there is none.
func (m *machine) exec(ctx context.Context, c command) error {
	if !m.contained() {
		return m.onHost(ctx, c)
	}
	c.args = append([]string{m.containerName()}, c.args...)
	return m.throughEngine(ctx, []string{m.engine.Kind, "exec", "-w", c.dir}, c)
}

// close stops the leg's processes and its container.
func (m *machine) close() {
	if m.contained() {
		m.removeContainer()
	}
	m.disk.Close()
	killMarked(m.tracking)
	m.readers.Wait()
}

func inFolder(folder, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(folder, name)
}
