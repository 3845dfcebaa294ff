package inject

import (
	"fmt"
	"math"
	"path/filepath"
	"strconv"
)

// presser allocates memory in a container's cgroup until the kernel kills one of the container's
// processes. Then it frees the memory, and the fault is done.
type presser struct{}

func (presser) apply(n *Node, m *marker, p pod) (string, string, error) {
	if h, running := n.open[m.Fault.ID].(*hog); running && !h.over() {
		return StateActive, m.Message, nil
	}
	if m.Memory != nil && m.Memory.group().killedSince(m.Memory.Kills) {
		n.drop(m.Fault.ID)
		_ = n.restore(m.Undo) // of processes that are still running
		m.Undo = nil
		return StateDone, "the container ran out of memory, and the kernel killed a process of it", nil
	}
	list := n.container(p, m.Fault.Container)
	if len(list) == 0 {
		return "", "", fmt.Errorf("no process runs in container %q of the pod", m.Fault.Container)
	}
	g, ok := n.group(list[0], "memory", false)
	if !ok {
		return "", "", unsupported("found no memory cgroup of the container in %s", n.Cgroup)
	}
	limit, limited := g.memoryLimit()
	if !limited {
		return "", "", unsupported(
			"container %q has no memory limit: the fault would exhaust the node's memory",
			m.Fault.Container,
		)
	}
	kills, err := g.kills()
	if err != nil {
		return "", "", err
	}
	m.Memory = &memoryMark{Dir: g.dir, V2: g.v2, Kills: kills}
	if err := n.save(m); err != nil {
		return "", "", err
	}
	if err := n.preferVictims(m, list); err != nil {
		return "", "", err
	}
	h, err := startHog(filepath.Join(n.Proc, "self/exe"), g, limit, kills)
	if err != nil {
		return "", "", err
	}
	n.keep(m.Fault.ID, h)
	return StateActive, fmt.Sprintf("allocates memory up to the limit of %d MiB", limit>>20), nil
}

// memoryMark is a memory cgroup with the number of kills before the fault.
type memoryMark struct {
	Dir   string
	V2    bool
	Kills int
}

func (k memoryMark) group() group { return group{dir: k.Dir, v2: k.V2} }

// preferVictims makes the kernel kill the container's own processes and not the helper. It raises
// their OOM scores, which needs no capability; lowering the helper's score would.
func (n *Node) preferVictims(m *marker, list []process) error {
	for _, p := range list {
		if err := n.change(
			m,
			setting{File: n.procFile(p.pid, "oom_score_adj"), PID: p.pid, Start: p.start},
			"1000",
		); err != nil &&
			!isGone(err) {
			return err
		}
	}
	return nil
}

func (presser) undo(n *Node, m *marker, _ map[string]pod) error { return n.restore(m.Undo) }

// killCounter is the line in killFile with the number of killed processes.
const killCounter = "oom_kill"

func (g group) killFile() string {
	if g.v2 {
		return g.file("memory.events")
	}
	return g.file("memory.oom_control")
}

func (g group) kills() (int, error) { return counter(g.killFile(), killCounter) }

// killedSince reports whether the kernel has killed a process since the count was base. If it
// killed all of them, the cgroup no longer exists.
func (g group) killedSince(base int) bool {
	kills, err := g.kills()
	return isGone(err) || err == nil && kills != base
}

// memoryLimit returns the lower one of the limits of the container and its pod.
func (g group) memoryLimit() (int64, bool) {
	name := "memory.limit_in_bytes"
	if g.v2 {
		name = "memory.max"
	}
	limit := int64(math.MaxInt64)
	for _, dir := range []string{g.dir, filepath.Dir(g.dir)} {
		text, err := read(filepath.Join(dir, name))
		if err != nil {
			continue
		}
		if value, err := strconv.ParseInt(text, 10, 64); err == nil {
			limit = min(limit, value)
		}
	}
	return limit, limit < 1<<50 // in version 1, "no limit" is a huge number
}
