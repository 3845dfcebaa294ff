package inject

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// marker is the saved record of a fault. It is written before the fault is injected, so that every
// change can be undone.
type marker struct {
	Fault          Fault
	State, Message string
	Since          time.Time
	// Undo lists the original settings.
	Undo []setting `json:",omitempty"`
	// Victim is the process that a crash will kill.
	Victim *victim `json:",omitempty"`
	// Memory is the cgroup in which a memory fault allocates.
	Memory *memoryMark `json:",omitempty"`
}

// setting is a file of the kernel with its original content. For a file of a process, PID and Start
// identify the process, because its number may be reused before the setting is restored.
type setting struct {
	File, Old string
	PID       int    `json:",omitempty"`
	Start     uint64 `json:",omitempty"`
}

type victim struct {
	PID   int
	Start uint64
}

func (m *marker) status() Status {
	return Status{ID: m.Fault.ID, State: m.State, Message: m.Message, Since: m.Since}
}

// digest returns a short hash of an ID, for file and table names.
func digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:8])
}

func (n *Node) file(m *marker) string { return filepath.Join(n.StateDir, digest(m.Fault.ID)+".json") }

func (n *Node) load() (map[string]*marker, error) {
	entries, err := os.ReadDir(n.StateDir)
	if err != nil && !isGone(err) {
		return nil, fmt.Errorf("read the active faults: %w", err)
	}
	active := map[string]*marker{}
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".json") {
			continue
		}
		data, err := os.ReadFile(filepath.Join(n.StateDir, e.Name()))
		if err != nil {
			return nil, fmt.Errorf("read the active faults: %w", err)
		}
		m := &marker{}
		if err := json.Unmarshal(data, m); err != nil {
			// Incomplete after a power cut, which also ended the fault.
			_ = os.Remove(filepath.Join(n.StateDir, e.Name()))
			n.swept = false
			continue
		}
		active[m.Fault.ID] = m
	}
	return active, nil
}

// save replaces the marker atomically, so that a crash leaves either the old or the new one.
func (n *Node) save(m *marker) error {
	if err := os.MkdirAll(n.StateDir, 0o700); err != nil {
		return fmt.Errorf("store the record of %s: %w", m.Fault.ID, err)
	}
	data, err := json.Marshal(m)
	if err != nil {
		return fmt.Errorf("store the record of %s: %w", m.Fault.ID, err)
	}
	if old, err := os.ReadFile(n.file(m)); err == nil && string(old) == string(data) {
		return nil
	}
	draft := n.file(m) + ".new"
	if err := os.WriteFile(draft, data, 0o600); err != nil {
		return fmt.Errorf("store the record of %s: %w", m.Fault.ID, err)
	}
	if err := os.Rename(draft, n.file(m)); err != nil {
		return fmt.Errorf("store the record of %s: %w", m.Fault.ID, err)
	}
	return nil
}

func (n *Node) forget(m *marker) error {
	if err := os.Remove(n.file(m)); err != nil && !isGone(err) {
		return fmt.Errorf("delete the record of %s: %w", m.Fault.ID, err)
	}
	return nil
}
