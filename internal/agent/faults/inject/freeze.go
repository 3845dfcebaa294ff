package inject

import (
	"context"
	"errors"
	"fmt"
	"syscall"
	"time"
)

// freezer suspends every process of a pod. To other members this looks like a lost node.
type freezer struct{}

// freezeTimeout limits the wait until the last process is suspended.
const freezeTimeout = 5 * time.Second

// freezeSwitch is the cgroup file that freezes a pod.
type freezeSwitch struct {
	file, on, off string
	// The kernel confirms the freeze in the file events: there word is 1, or if word is empty, the
	// whole content is frozenValue.
	events, word, frozenValue string
}

func (n *Node) freezeSwitch(p pod) (freezeSwitch, error) {
	g, err := n.podGroup(p, "freezer")
	if err != nil {
		return freezeSwitch{}, err
	}
	return switchOf(g), nil
}

func switchOf(g group) freezeSwitch {
	if g.v2 {
		return freezeSwitch{
			file:        g.file("cgroup.freeze"),
			on:          "1",
			off:         "0",
			events:      g.file("cgroup.events"),
			word:        "frozen",
			frozenValue: "1",
		}
	}
	return freezeSwitch{
		file:        g.file("freezer.state"),
		on:          "FROZEN",
		off:         "THAWED",
		events:      g.file("freezer.state"),
		frozenValue: "FROZEN",
	}
}

// requested reports whether the pod is frozen or being frozen.
func (s freezeSwitch) requested() bool {
	text, err := read(s.file)
	return err == nil && text != s.off
}

func (s freezeSwitch) frozen() bool {
	if s.word == "" {
		text, err := read(s.events)
		return err == nil && text == s.frozenValue
	}
	count, err := counter(s.events, s.word)
	return err == nil && count == 1
}

func (s freezeSwitch) thaw() error {
	if err := write(s.file, s.off); err != nil && !isGone(err) {
		return err
	}
	return nil
}

func (freezer) apply(n *Node, m *marker, p pod) (string, string, error) {
	sw, err := n.freezeSwitch(p)
	if err != nil {
		return "", "", err
	}
	m.Undo = []setting{{File: sw.file, Old: sw.off}}
	if err := n.save(m); err != nil {
		return "", "", err
	}
	// Write at every poll, to include processes that started meanwhile.
	frozen := func() (bool, error) {
		if sw.frozen() {
			return true, nil
		}
		return false, write(sw.file, sw.on)
	}
	if err := until(freezeTimeout, frozen); err != nil {
		return "", "", errors.Join(fmt.Errorf("freeze the pod: %w", err), sw.thaw())
	}
	return StateActive, fmt.Sprintf("froze %d processes", len(p.processes)), nil
}

func (freezer) undo(n *Node, m *marker, _ map[string]pod) error { return n.restore(m.Undo) }

// restore writes settings back, the last one first. It skips processes that have ended, even if
// another process has the same number now.
func (n *Node) restore(list []setting) error {
	var failed error
	for i := len(list) - 1; i >= 0; i-- {
		if list[i].PID != 0 {
			if _, start, alive := n.stat(list[i].PID); !alive || start != list[i].Start {
				continue
			}
		}
		if err := write(list[i].File, list[i].Old); err != nil && !isGone(err) && !errors.Is(err, syscall.ESRCH) {
			failed = errors.Join(failed, err)
		}
	}
	return failed
}

// until polls a condition with a timeout.
func until(bound time.Duration, done func() (bool, error)) error {
	ctx, cancel := context.WithTimeout(context.Background(), bound)
	defer cancel()
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for {
		if ok, err := done(); ok || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("not within %s", bound)
		case <-tick.C:
		}
	}
}
