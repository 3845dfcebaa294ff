package cluster

import (
	"context"
	"errors"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
	"github.com/paws360/pawskind/internal/problem"
)

// hostServer is a server that the developer has started on this machine. The drill knows only its port.
type hostServer struct {
	address string

	mu sync.Mutex
	// ends counts how often its port has closed.
	ends   int
	closed bool
}

// ServerAddress returns the address of a server on this machine, which a user gives as a port, an address or a URL.
func ServerAddress(text string) (string, error) {
	address := strings.TrimSuffix(strings.TrimPrefix(text, "http://"), "/")
	if !strings.Contains(address, ":") {
		address = "localhost:" + address
	}
	host, port, err := net.SplitHostPort(address)
	number, _ := strconv.Atoi(port)
	if err != nil || number < 1 || number > 65535 || !slices.Contains(loopback, host) {
		return "", problem.New(problem.Usage, "--server is %q, and must be a port of this machine with plain HTTP", text).
			Do("Write it as 3000 or http://localhost:3000")
	}
	return address, nil
}

// addServer makes the server at an address the app that all clients outside of the cluster belong to.
func (a *apps) addServer(ctx context.Context, address string) error {
	if e, taken := a.endpointAt(address); taken {
		return problem.New(problem.Usage, "%s is the address of the app %s", address, e.app).Do("Leave out --server")
	}
	if a.compose != nil {
		return problem.New(problem.Usage, "%s and the services in Docker Compose connect from one address",
			address).Do("Leave out --server, or run those services in the cluster: pawskind up --databases-only=false")
	}
	a.server = &hostServer{address: address}
	if !a.server.process(ctx).Running {
		return problem.New(problem.NoService, "nothing listens at %s", address).
			Do("Start your server, with the addresses of the databases that pawskind status shows")
	}
	host, port, _ := net.SplitHostPort(address)
	number, _ := strconv.Atoi(port)
	a.outside = address
	a.endpoints = append(a.endpoints,
		endpoint{app: address, hosts: []string{host}, port: number, published: address, page: "/"})
	return nil
}

// process returns the server's state. It has ended if its port refuses connections; a busy one only lets them wait.
func (s *hostServer) process(ctx context.Context) judge.Process {
	conn, err := (&net.Dialer{Timeout: 200 * time.Millisecond}).DialContext(ctx, "tcp", s.address)
	if err == nil {
		_ = conn.Close()
	}
	closed := errors.Is(err, syscall.ECONNREFUSED)
	s.mu.Lock()
	defer s.mu.Unlock()
	if closed && !s.closed {
		s.ends++
	}
	s.closed = closed
	return judge.Process{App: s.address, Ends: s.ends, Running: !closed}
}
