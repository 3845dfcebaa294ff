package inject

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// announce writes a line into the log of the pod's server, so that injected faults can be
// distinguished from real ones. It never blocks: if the pipe is full, the line is dropped.
func (n *Node) announce(f Fault, p pod, what string) {
	if f.Pod == "" { // a drill reports its faults itself
		return
	}
	parts := strings.Split(f.ID, "/")
	line := fmt.Sprintf("pawskind: fault %s %s: %s %s\n", parts[max(0, len(parts)-2)], what, f.Kind, f.Pod)
	for _, proc := range p.processes {
		if !slices.Contains(proc.names, "pause") && writeNow(n.procFile(proc.pid, "fd/1"), line) {
			return
		}
	}
}

// writeNow writes the line into a pipe. It skips other files, because without O_APPEND it would
// overwrite their beginning.
func writeNow(file, line string) bool {
	if target, err := os.Readlink(file); err != nil || !strings.HasPrefix(target, "pipe:") {
		return false
	}
	fd, err := unix.Open(file, unix.O_WRONLY|unix.O_NONBLOCK|unix.O_CLOEXEC, 0)
	if err != nil {
		return false
	}
	_, _ = unix.Write(fd, []byte(line)) // fails if the pipe is full
	_ = unix.Close(fd)
	return true
}
