package inject

import (
	"errors"
	"fmt"
	"syscall"
)

// crasher kills the server process of a container once.
type crasher struct{}

func (crasher) apply(n *Node, m *marker, p pod) (string, string, error) {
	if m.Victim == nil {
		found, ok := server(n.container(p, m.Fault.Container), m.Fault.Process)
		if !ok {
			return "", "", fmt.Errorf("no process %q runs in container %q of the pod", m.Fault.Process, m.Fault.Container)
		}
		// Save the victim first: if the agent dies here, its successor kills exactly this process,
		// or none.
		m.Victim = &victim{PID: found.pid, Start: found.start}
		if err := n.save(m); err != nil {
			return "", "", err
		}
	}
	if _, start, ok := n.stat(m.Victim.PID); ok && start == m.Victim.Start {
		if err := syscall.Kill(m.Victim.PID, syscall.SIGKILL); err != nil && !errors.Is(err, syscall.ESRCH) {
			return "", "", fmt.Errorf("kill process %d: %w", m.Victim.PID, err)
		}
	}
	return StateDone, fmt.Sprintf("killed process %d", m.Victim.PID), nil
}

func (crasher) undo(*Node, *marker, map[string]pod) error { return nil }

// server returns the oldest process with that name, for example the postmaster and not its
// children.
func server(list []process, name string) (process, bool) {
	for _, p := range list {
		if name == "" || p.called(name) {
			return p, true
		}
	}
	return process{}, false
}

// killAll kills the pod's processes with that name, and then those that they have started since p was listed. A backend
// of PostgreSQL that survives can wait forever for a lock of a killed one, and PostgreSQL does not start beside it.
func (n *Node) killAll(p pod, name string) error {
	kill := func(p pod) (found bool) {
		for _, proc := range p.processes {
			if proc.called(name) {
				n.signal(victim{PID: proc.pid, Start: proc.start}, syscall.SIGKILL)
				found = true
			}
		}
		return found
	}
	if !kill(p) {
		return fmt.Errorf("no process %q runs in the pod", name)
	}
	pods, err := n.pods()
	kill(pods[p.uid])
	return err
}
