package inject

import (
	"bytes"
	"cmp"
	"errors"
	"os"
	"syscall"
	"time"
)

// lagger lets a PostgreSQL replica lag. It pauses the process that replays WAL, and lets it catch up at intervals. The
// replica still receives and confirms WAL, so commits do not wait.
type lagger struct{}

const (
	defaultLag = 2 * time.Second
	// catchUp is how long the replica replays between two pauses.
	catchUp = 30 * time.Millisecond
)

// closer ends a fault.
type closer func()

func (c closer) Close() error {
	c()
	return nil
}

func (lagger) apply(n *Node, m *marker, p pod) (string, string, error) {
	replay, found := n.replayProcess(p)
	if !found {
		n.drop(m.Fault.ID)
		return "", "", errors.New("it replays no WAL, so it is not a replica")
	}
	lag := cmp.Or(time.Duration(m.Fault.DelayMillis)*time.Millisecond, defaultLag)
	message := "it lags by up to " + lag.String()
	if _, running := n.open[m.Fault.ID]; running && m.Victim != nil && *m.Victim == replay {
		return StateActive, message, nil
	}
	n.drop(m.Fault.ID)
	m.Victim = &replay
	if err := n.save(m); err != nil {
		return "", "", err
	}
	stop, stopped := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(stopped)
		for pause := true; ; pause = !pause {
			signal, wait := syscall.SIGCONT, catchUp
			if pause {
				signal, wait = syscall.SIGSTOP, lag
			}
			n.signal(replay, signal)
			select {
			case <-stop:
				n.signal(replay, syscall.SIGCONT)
				return
			case <-time.After(wait):
			}
		}
	}()
	n.keep(m.Fault.ID, closer(func() {
		close(stop)
		<-stopped
	}))
	return StateActive, message, nil
}

func (lagger) undo(n *Node, m *marker, _ map[string]pod) error {
	if m.Victim != nil {
		n.signal(*m.Victim, syscall.SIGCONT)
	}
	return nil
}

// signal sends a signal to a process, unless it has ended.
func (n *Node) signal(to victim, signal syscall.Signal) {
	if _, start, ok := n.stat(to.PID); ok && start == to.Start {
		_ = syscall.Kill(to.PID, signal) // it may have ended meanwhile
	}
}

// replayProcess finds PostgreSQL's startup process by its title, such as "postgres: shop: startup recovering 0001…".
func (n *Node) replayProcess(p pod) (victim, bool) {
	for _, proc := range p.processes {
		title, _ := os.ReadFile(n.procFile(proc.pid, "cmdline")) // empty if the process has ended
		if proc.called("postgres") && bytes.Contains(title, []byte(": startup ")) {
			return victim{PID: proc.pid, Start: proc.start}, true
		}
	}
	return victim{}, false
}
