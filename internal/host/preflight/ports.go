package preflight

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
)

// Ports returns the project's host ports. Those that its own cluster publishes do not count as in use.
func Ports(ctx context.Context, c *project.Config, e *engine.Engine) []Port {
	containers := sync.OnceValue(func() string {
		if e == nil {
			return ""
		}
		out, _ := e.Output(ctx, "ps", "--format", "{{.Names}}\t{{.Ports}}") // then no holder is known
		return string(out)
	})
	var ports []Port
	for _, host := range c.HostPorts() {
		p := Port{Number: host.Number, Purpose: host.Service, Key: host.Key}
		if host.UDP {
			continue
		}
		if inUse(ctx, c.Bind, p.Number) {
			p.Holder.Container = publisherIn(containers(), p.Number)
			p.InUse = !slices.Contains([]string{cluster.Publisher(c.Name), cluster.ControlPlane(c.Name)}, p.Holder.Container)
		}
		if p.InUse && p.Holder.Container == "" {
			p.Holder = process(ctx, p.Number)
		}
		ports = append(ports, p)
	}
	return ports
}

// inUse reports whether a program has a port. Listening alone does not show that: macOS lets one address listen beside
// all addresses, and only root may listen on a low port.
func inUse(ctx context.Context, bind string, port int) bool {
	address := net.JoinHostPort(bind, strconv.Itoa(port))
	listener, err := net.Listen("tcp", address)
	if errors.Is(err, syscall.EADDRINUSE) {
		return true
	}
	if err == nil {
		_ = listener.Close()
	}
	if ip := net.ParseIP(bind); !ip.IsLoopback() && !ip.IsUnspecified() { // the address may be another machine's
		return false
	}
	connection, err := (&net.Dialer{Timeout: time.Second}).DialContext(ctx, "tcp", address)
	if err == nil {
		_ = connection.Close()
	}
	return err == nil
}

// publisherIn returns the container that publishes a port, or "". Engines join neighbours to a range.
func publisherIn(table string, port int) string {
	for line := range strings.Lines(table) {
		name, ports, _ := strings.Cut(strings.TrimSpace(line), "\t")
		for _, mapping := range strings.Split(ports, ", ") {
			host, _, published := strings.Cut(mapping, "->")
			first, last, _ := strings.Cut(host[strings.LastIndex(host, ":")+1:], "-")
			low, _ := strconv.Atoi(first)
			high, _ := strconv.Atoi(cmp.Or(last, first))
			if published && low <= port && port <= high {
				return name
			}
		}
	}
	return ""
}

// process finds the listening process in /proc, or with lsof.
func process(ctx context.Context, port int) Holder {
	inodes := map[string]bool{}
	for _, table := range []string{"/proc/net/tcp", "/proc/net/tcp6"} {
		if file, err := os.Open(table); err == nil {
			listeners(bufio.NewScanner(file), port, inodes)
			_ = file.Close()
		}
	}
	if len(inodes) > 0 {
		return owner(inodes)
	}
	out, err := exec.CommandContext(ctx, "lsof", "-nP", "-Fpc", fmt.Sprintf("-iTCP:%d", port), "-sTCP:LISTEN").Output()
	if err != nil {
		return Holder{}
	}
	return fromLsof(string(out))
}

// listeners adds the inodes of the sockets that listen on the port.
func listeners(lines *bufio.Scanner, port int, inodes map[string]bool) {
	const state, local, listen, inode = 3, 1, "0A", 9
	for lines.Scan() {
		fields := strings.Fields(lines.Text())
		if len(fields) <= inode || fields[state] != listen {
			continue
		}
		_, hex, _ := strings.Cut(fields[local], ":")
		if n, err := strconv.ParseUint(hex, 16, 16); err == nil && int(n) == port {
			inodes[fields[inode]] = true
		}
	}
}

// owner returns the process that has one of the sockets open. Only root can see processes of other
// users.
func owner(inodes map[string]bool) Holder {
	links, _ := filepath.Glob("/proc/[0-9]*/fd/*")
	for _, link := range links {
		target, err := os.Readlink(link)
		if err != nil || !strings.HasPrefix(target, "socket:[") || !inodes[strings.Trim(target, "socket:[]")] {
			continue
		}
		folder := filepath.Dir(filepath.Dir(link))
		pid, _ := strconv.Atoi(filepath.Base(folder))
		name, _ := os.ReadFile(filepath.Join(folder, "comm"))
		return Holder{Name: strings.TrimSpace(string(name)), PID: pid}
	}
	return Holder{}
}

func fromLsof(fields string) Holder {
	var h Holder
	for line := range strings.Lines(fields) {
		line = strings.TrimSpace(line)
		switch {
		case strings.HasPrefix(line, "p") && h.PID == 0:
			h.PID, _ = strconv.Atoi(line[1:])
		case strings.HasPrefix(line, "c") && h.Name == "":
			h.Name = line[1:]
		}
	}
	return h
}
