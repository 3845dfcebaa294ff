package e2e

import (
	"bufio"
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/test/leak"
)

// record has data of the whole run that would otherwise be lost: the output of commands, the
// arguments of every process, and each value that a secret had.
type record struct {
	mu        sync.Mutex
	outputs   []output
	values    map[string][]string
	processes leak.Watch
}

// output is the output of one command.
type output struct{ command, text string }

// watch starts to record processes.
func (r *record) watch() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	r.processes.Proc, r.processes.Every = "/proc", 200*time.Millisecond
	go r.processes.Run(ctx)
	return cancel
}

// output records the output of a command. It skips secrets show, which prints secrets on request.
func (r *record) output(name string, args []string, text string) {
	r.recordSecrets()
	if len(args) > 1 && args[0] == "secrets" && args[1] == "show" {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.outputs = append(r.outputs, output{strings.Join(append([]string{name}, args...), " "), text})
}

// recordSecrets records the current values of the project's secrets.
func (r *record) recordSecrets() {
	content, err := os.ReadFile(filepath.Join(home, ".local/secrets.env"))
	if err != nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.values == nil {
		r.values = map[string][]string{}
	}
	lines := bufio.NewScanner(bytes.NewReader(content))
	for lines.Scan() {
		key, value, found := strings.Cut(lines.Text(), "=")
		if found && !strings.HasPrefix(key, "#") && !strings.Contains(strings.Join(r.values[key], "\n"), value) {
			r.values[key] = append(r.values[key], value)
		}
	}
}
