package inject

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// filler makes a volume appear full to its container, in one of two ways. Both end
// automatically when the agent ends:
//   - since Linux 6.14 the kernel can ask the agent before each access through the
//     container's mount. The agent denies accesses that would make a file grow with "no
//     space left on device". This takes no space from the disk, which others share;
//   - otherwise an unnamed file takes the remaining space, if there is so little that the
//     volume must have its own file system.
type filler struct{}

// maxOwnSpace is the most free space of a volume that is considered to have its own file system.
const maxOwnSpace = 2 << 30

func (filler) apply(n *Node, m *marker, p pod) (string, string, error) {
	list := n.container(p, m.Fault.Container)
	path := filepath.Clean(m.Fault.Path)
	i := slices.IndexFunc(list, func(proc process) bool {
		return slices.ContainsFunc(n.mounts(proc.pid), func(m mount) bool { return m.point == path })
	})
	if i < 0 {
		return "", "", fmt.Errorf("no volume is mounted at %s in container %q", path, m.Fault.Container)
	}
	at := n.procFile(list[i].pid, "root"+path)
	if b, active := n.open[m.Fault.ID].(*ballast); active {
		return StateActive, m.Message, b.fill()
	}
	if err := n.save(m); err != nil {
		return "", "", err
	}
	r, active := n.open[m.Fault.ID].(*refuser)
	if active && r.ended() {
		n.drop(m.Fault.ID)
		active = false
	}
	if !active {
		var err error
		if file := n.appendedFile(list, path); file != "" {
			return n.fillVolume(m, at, fmt.Errorf("the server appends to %s, which is open already", file))
		}
		if r, err = newRefuser(n.Proc); err != nil {
			return n.fillVolume(m, at, err)
		}
	}
	// Mark the mount at every call, because a restarted container has a new one.
	if err := r.mark(at); err != nil {
		if active {
			return "", "", err
		}
		_ = r.Close()
		return n.fillVolume(m, at, err)
	}
	if !active {
		n.keep(m.Fault.ID, r)
	}
	return StateActive, path + " accepts no more data, except in files that are open already", nil
}

var openFlags = regexp.MustCompile(`(?m)^flags:\s+(\d+)`)

// appendedFile returns a file of the volume that a process keeps open to append to it, as Redis does, or "". The kernel
// asks the agent only about files that are opened later.
func (n *Node) appendedFile(list []process, volume string) string {
	for _, p := range list {
		descriptors, _ := os.ReadDir(n.procFile(p.pid, "fd")) // it can have ended
		for _, d := range descriptors {
			file, _ := os.Readlink(n.procFile(p.pid, "fd/"+d.Name()))
			info, _ := os.ReadFile(n.procFile(p.pid, "fdinfo/"+d.Name()))
			if match := openFlags.FindSubmatch(info); match != nil && strings.HasPrefix(file, volume+"/") {
				if flags, _ := strconv.ParseInt(string(match[1]), 8, 64); flags&unix.O_APPEND != 0 {
					return file
				}
			}
		}
	}
	return ""
}

// fillVolume takes the remaining space of a small volume.
func (n *Node) fillVolume(m *marker, at string, because error) (string, string, error) {
	var fs unix.Statfs_t
	if err := unix.Statfs(at, &fs); err != nil {
		return "", "", fmt.Errorf("inspect the volume: %w", err)
	}
	if free := fs.Bavail * uint64(fs.Bsize); free > maxOwnSpace {
		return "", "", unsupported("the volume shares a disk with %.0f GiB free: filling it would stop the whole machine; "+
			"a full volume can be simulated from Linux 6.14 on, for files that are opened later (%w)",
			float64(free)/(1<<30), because)
	}
	f, err := os.OpenFile(at, unix.O_TMPFILE|os.O_WRONLY, 0o600)
	if err != nil {
		return "", "", fmt.Errorf("open a file on the volume: %w", err)
	}
	b := &ballast{file: f}
	if err := b.fill(); err != nil {
		_ = f.Close()
		return "", "", err
	}
	n.keep(m.Fault.ID, b)
	return StateActive, "its volume is full", nil
}

func (filler) undo(*Node, *marker, map[string]pod) error { return nil }

// ballast is an unnamed file, which disappears when it is closed.
type ballast struct {
	file *os.File
	size int64
}

var _ io.Closer = (*ballast)(nil)

// Close frees the space.
func (b *ballast) Close() error { return b.file.Close() }

// fill allocates the remaining space, in smaller and smaller pieces.
func (b *ballast) fill() error {
	for piece := int64(64 << 20); piece >= 4096; {
		if b.size > 2*maxOwnSpace {
			return errors.New("the volume has more space than it reported")
		}
		err := unix.Fallocate(int(b.file.Fd()), 0, b.size, piece)
		switch {
		case err == nil:
			b.size += piece
		case errors.Is(err, unix.ENOSPC):
			piece /= 2
		case !errors.Is(err, unix.EINTR):
			return fmt.Errorf("fill the volume: %w", err)
		}
	}
	return nil
}
