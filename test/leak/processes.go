package leak

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// Watch records the arguments of all processes on this machine, including those in containers.
type Watch struct {
	// Proc is the mount point of the proc file system.
	Proc string
	// Every is the polling interval. Shorter processes may be missed.
	Every time.Duration

	mu   sync.Mutex
	seen map[string]bool
	// ages counts the rounds in which each process was there.
	ages map[string]int
}

// Run records command lines until the context ends.
func (w *Watch) Run(ctx context.Context) {
	tick := time.NewTicker(w.Every)
	defer tick.Stop()
	for {
		w.search()
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// search reads the arguments of new processes in each round. It reads those of old ones in each tenth, to leave the CPU
// to the tests.
func (w *Watch) search() {
	folders, _ := filepath.Glob(filepath.Join(w.Proc, "[0-9]*"))
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.seen == nil {
		w.seen = map[string]bool{}
	}
	ages := map[string]int{}
	for _, folder := range folders {
		age := w.ages[folder]
		ages[folder] = age + 1
		if age > 10 && age%10 != 0 {
			continue
		}
		if content, err := os.ReadFile(filepath.Join(folder, "cmdline")); err == nil {
			w.seen[string(content)] = true
		}
	}
	w.ages = ages
}

// Found returns the secrets in the recorded command lines with the programs' names, and the number
// of command lines.
func (w *Watch) Found(finder *Finder) (leaks []string, searched int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, line := range slices.Sorted(maps.Keys(w.seen)) {
		for _, name := range finder.InText(line) {
			program, _, _ := strings.Cut(line, "\x00")
			leaks = append(leaks, fmt.Sprintf("%s in the arguments of %s", name, program))
		}
	}
	return leaks, len(w.seen)
}
