package inject

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"unsafe"

	"golang.org/x/sys/unix"
)

// socket is an established TCP connection.
type socket struct {
	local, remote netip.AddrPort
	inode         string
}

// sockets returns the established connections in the network of a pod.
func (n *Node) sockets(p pod) ([]socket, error) {
	if len(p.processes) == 0 {
		return nil, fmt.Errorf("list the pod's connections: %w", os.ErrNotExist)
	}
	var list []socket
	for _, name := range []string{"net/tcp", "net/tcp6"} {
		table, err := os.ReadFile(n.procFile(p.processes[0].pid, name))
		if err != nil && name == "net/tcp" { // a kernel can lack IPv6
			return nil, fmt.Errorf("list the pod's connections: %w", err)
		}
		list = append(list, parseSockets(string(table))...)
	}
	return list, nil
}

// parseSockets reads /proc/net/tcp or tcp6. Source: Linux, Documentation/networking/proc_net_tcp.rst.
func parseSockets(table string) (list []socket) {
	const established = "01"
	for line := range strings.Lines(table) {
		if fields := strings.Fields(line); len(fields) > 9 && fields[3] == established {
			list = append(list, socket{local: parseAddress(fields[1]), remote: parseAddress(fields[2]), inode: fields[9]})
		}
	}
	return list
}

// parseAddress reads an address whose words of 32 bits are in the byte order of the CPU.
func parseAddress(text string) netip.AddrPort {
	host, port, _ := strings.Cut(text, ":")
	data, _ := hex.DecodeString(host)
	for i := 0; i+4 <= len(data); i += 4 {
		binary.NativeEndian.PutUint32(data[i:], binary.BigEndian.Uint32(data[i:]))
	}
	ip, _ := netip.AddrFromSlice(data)
	number, _ := strconv.ParseUint(port, 16, 16)
	return netip.AddrPortFrom(ip.Unmap(), uint16(number))
}

// disconnect resets connections of a pod's processes. Both ends get ECONNRESET. Unlike `ss --kill`, it needs no
// CONFIG_INET_DIAG_DESTROY.
func (n *Node) disconnect(p pod, list []socket) error {
	for _, file := range n.holders(p, list) {
		switch err := disconnectFile(file.pid, file.fd); {
		case errors.Is(err, unix.ENOSYS):
			return unsupported("resetting connections needs Linux 5.6")
		case err != nil && !errors.Is(err, unix.ESRCH) && !errors.Is(err, unix.EBADF):
			return fmt.Errorf("reset a connection of process %d: %w", file.pid, err)
		}
	}
	return nil
}

// descriptor is an open file of a process.
type descriptor struct{ pid, fd int }

// holders returns the oldest process of a pod that has each socket, by inode.
func (n *Node) holders(p pod, list []socket) map[string]descriptor {
	wanted, found := map[string]string{}, map[string]descriptor{}
	for _, s := range list {
		wanted["socket:["+s.inode+"]"] = s.inode
	}
	for _, proc := range p.processes {
		if len(wanted) == 0 {
			break
		}
		files, _ := filepath.Glob(n.procFile(proc.pid, "fd/*")) // the pattern is valid
		for _, file := range files {
			target, _ := os.Readlink(file) // empty if it was closed meanwhile
			if inode, isWanted := wanted[target]; isWanted {
				fd, _ := strconv.Atoi(filepath.Base(file))
				found[inode] = descriptor{proc.pid, fd}
				delete(wanted, target)
			}
		}
	}
	return found
}

// disconnectFile connects a socket of another process to AF_UNSPEC, which dissolves its connection. Source: connect(2).
func disconnectFile(pid, fd int) error {
	process, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		return err
	}
	defer func() { _ = unix.Close(process) }()
	own, err := unix.PidfdGetfd(process, fd, 0)
	if err != nil {
		return err
	}
	defer func() { _ = unix.Close(own) }()
	nowhere := unix.RawSockaddr{Family: unix.AF_UNSPEC}
	_, _, errno := unix.Syscall(unix.SYS_CONNECT, uintptr(own), uintptr(unsafe.Pointer(&nowhere)), unsafe.Sizeof(nowhere))
	if errno != 0 {
		return errno
	}
	// After a real reset, further reads get EOF. Without this they get ENOTCONN, on which libpq keeps the connection.
	_ = unix.Shutdown(own, unix.SHUT_RDWR) // it takes effect, but returns ENOTCONN
	return nil
}
