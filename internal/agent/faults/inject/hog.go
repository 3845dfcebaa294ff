package inject

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// hogWord is the first argument of the agent's helper process that allocates memory.
const hogWord = "hog"

// Hog runs the helper process of a memory fault: `agent hog BYTES FILE KILLS`. It returns false if
// the arguments are not for the helper. It starts to allocate memory when it reads a byte from its
// input, and stops when FILE counts other than KILLS killed processes. It ends when its input is
// closed, so it never outlives its agent.
func Hog(args []string) bool {
	if len(args) != 5 || args[1] != hogWord {
		return false
	}
	size, badSize := strconv.ParseInt(args[2], 10, 64)
	kills, badKills := strconv.Atoi(args[4])
	if err := errors.Join(badSize, badKills); err != nil {
		fmt.Fprintln(os.Stderr, "hog:", err)
		return true
	}
	killed := func() bool {
		now, err := counter(args[3], killCounter)
		return err != nil || now != kills
	}
	for _, score := range []string{"-1000", "0"} { // the kernel should kill the server, not the helper
		if os.WriteFile("/proc/self/oom_score_adj", []byte(score), 0) == nil {
			break
		}
	}
	if _, err := os.Stdin.Read(make([]byte, 1)); err != nil {
		return true
	}
	go func() {
		if err := takeMemory(size, killed); err != nil {
			fmt.Fprintln(os.Stderr, "hog:", err)
		}
	}()
	_, _ = io.Copy(io.Discard, os.Stdin) // until the agent closes it or ends
	return true
}

// takeMemory fills an in-memory file. Its memory counts for the cgroup but not for this process, so
// the kernel kills one of the container's own processes. takeMemory stops after the first kill, so
// that it does not allocate the freed memory, too.
func takeMemory(size int64, killed func() bool) error {
	fd, err := unix.MemfdCreate(hogWord, unix.MFD_CLOEXEC)
	if err != nil {
		return fmt.Errorf("create a file in memory: %w", err)
	}
	block := make([]byte, 1<<20)
	for taken := int64(0); taken < size && !killed(); {
		n, err := unix.Write(fd, block)
		switch {
		case errors.Is(err, unix.ENOMEM) || errors.Is(err, unix.EINTR): // retry
		case err != nil:
			return fmt.Errorf("allocate memory: %w", err)
		default:
			taken += int64(n)
		}
	}
	return nil
}

// hog is a running helper process.
type hog struct {
	cmd   *exec.Cmd
	input io.WriteCloser
	once  sync.Once
	// ended is closed when the kernel has killed a process of the container, or the helper has
	// ended otherwise.
	ended chan struct{}
}

// startHog starts the helper in a memory cgroup and watches for the kill.
func startHog(binary string, g group, size int64, kills int) (*hog, error) {
	cmd := exec.Command(binary, hogWord, strconv.FormatInt(size, 10), g.killFile(), strconv.Itoa(kills))
	cmd.Env = append(os.Environ(), "GOMEMLIMIT=8MiB", "GOMAXPROCS=1")
	cmd.Stderr = os.Stderr
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, fmt.Errorf("start the memory helper: %w", err)
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start the memory helper: %w", err)
	}
	h := &hog{cmd: cmd, input: input, ended: make(chan struct{})}
	err = write(g.file("cgroup.procs"), strconv.Itoa(cmd.Process.Pid))
	if err == nil {
		_, err = input.Write([]byte{1})
	}
	if err != nil {
		_ = h.Close()
		_ = cmd.Wait()
		return nil, fmt.Errorf("place the memory helper in the container: %w", err)
	}
	go h.watch(func() bool { return g.killedSince(kills) })
	return h, nil
}

func (h *hog) watch(killed func() bool) {
	gone := make(chan struct{})
	go func() {
		_ = h.cmd.Wait()
		close(gone)
	}()
	defer close(h.ended)
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case <-gone:
			return
		case <-tick.C:
			if killed() {
				_ = h.Close()
				<-gone
				return
			}
		}
	}
}

// Close ends the helper and frees its memory.
func (h *hog) Close() error {
	h.once.Do(func() {
		_ = h.input.Close()
		_ = h.cmd.Process.Kill()
	})
	return nil
}

func (h *hog) over() bool {
	select {
	case <-h.ended:
		return true
	default:
		return false
	}
}
