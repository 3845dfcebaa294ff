package confined

import (
	"errors"
	"path/filepath"
	"slices"
)

// Gate decides whether a file may be read for a project.
type Gate func(path string) error

// ErrSkipped is the answer of a Gate for a file that counts as empty, so that a reader goes on to find what else the
// project asks for.
var ErrSkipped = errors.New("it is outside of the project, and you have not agreed to that yet")

// SetGate puts all later reads of this process behind a gate. With nil, there is none.
func SetGate(gate Gate) {
	known.Lock()
	defer known.Unlock()
	known.gate = gate
}

// Check returns an error unless a file may be read. It is for files that a library or another program reads.
func Check(path string) error {
	known.Lock()
	gate := known.gate
	known.Unlock()
	if gate == nil || path == "" {
		return nil
	}
	for _, spelling := range Spellings(path) {
		if !Exists(spelling) { // the reader reports a missing one
			continue
		}
		if err := gate(spelling); err != nil {
			return err
		}
	}
	return nil
}

// Spellings returns the paths that a library can open for one. With ".." after a link, they lead to different files.
func Spellings(path string) []string { return slices.Compact([]string{path, filepath.Clean(path)}) }

// Trust notes that pawskind has made a file or a folder itself. Links in it still lead to the gate.
func Trust(path string) {
	known.Lock()
	defer known.Unlock()
	known.trusted = append(known.trusted, path)
}

// Trusted returns those paths.
func Trusted() []string {
	known.Lock()
	defer known.Unlock()
	known.trusted = slices.DeleteFunc(known.trusted, func(path string) bool { return !Exists(path) })
	return slices.Clone(known.trusted)
}
