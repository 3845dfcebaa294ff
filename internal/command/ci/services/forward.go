package services

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"runtime"
	"strconv"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/host/consent"
)

const loopback = "127.0.0.1"

// ownAddress returns a loopback address for one service. Jobs in containers reach the service there by its name and at
// its own ports, as on GitHub. Other systems than Linux have only one loopback address.
func ownAddress() string {
	if runtime.GOOS != "linux" {
		return loopback
	}
	return fmt.Sprintf("127.%d.%d.%d", 64+rand.IntN(60), rand.IntN(256), 1+rand.IntN(250))
}

// handler serves one connection to a service.
type handler func(ctx context.Context, client net.Conn)

// forward listens on the given port, or on a free one if it is taken, and returns the port. It calls serve for each
// connection and closes it afterwards. Undoing it closes all connections and waits until serve has returned for each.
func forward(host string, port int, serve handler, undo *undoStack) (int, error) {
	listener, err := net.Listen("tcp", hostPort(host, port))
	if err != nil && port != 0 {
		listener, err = net.Listen("tcp", hostPort(host, 0))
	}
	if err != nil {
		return 0, fmt.Errorf("listen on loopback: %w", err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	undo.add(func() {
		_ = listener.Close()
		stop()
		wg.Wait()
	})
	wg.Go(func() {
		for {
			client, err := accept.Next(listener)
			if err != nil {
				return // closed
			}
			wg.Go(func() {
				defer func() { _ = client.Close() }()
				defer context.AfterFunc(ctx, func() { _ = client.Close() })()
				serve(ctx, client)
			})
		}
	})
	return listener.Addr().(*net.TCPAddr).Port, nil
}

func hostPort(host string, port int) string { return net.JoinHostPort(host, strconv.Itoa(port)) }

func dial(ctx context.Context, address string) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}

// relay copies the server's answers to the client while requests sends it the client's requests, until one side closes
// the connection.
func relay(client, server net.Conn, requests func()) {
	var wg sync.WaitGroup
	wg.Go(func() {
		requests()
		_ = server.Close()
	})
	_, _ = io.Copy(client, server) // an error only means that the connection has ended
	_, _ = server.Close(), client.Close()
	wg.Wait()
}

// openPorts opens the service's ports on the host and connects all of them to serve. Without ports, it opens the
// service's own port on a free one. It returns the port on the host for the own port, or for another if it has none.
func (s *service) openPorts(own int, serve handler) (string, error) {
	if s.address.Host != loopback {
		port, err := forward(s.address.Host, own, serve, s.undo)
		if err != nil {
			return "", err
		}
		if port != own { // jobs in containers would reach the server that has taken it
			s.address.Host = ""
		}
	}
	if len(s.ports) == 0 {
		s.ports = []mapping{{0, own}}
	}
	s.address.Redirects = map[string]string{}
	for _, m := range s.ports {
		port, err := forward(loopback, m.host, serve, s.undo)
		if err != nil {
			return "", err
		}
		s.address.Ports[m.key()] = port
		if m.host != 0 && m.host != port {
			if err := s.access.Require(takenPort(s.job, m.host)); err != nil {
				return "", err
			}
			s.address.Redirects[hostPort("localhost", m.host)] = hostPort(loopback, port)
			s.address.Redirects[hostPort(loopback, m.host)] = hostPort(loopback, port)
		}
	}
	return strconv.Itoa(cmp.Or(s.address.Ports[strconv.Itoa(own)], s.address.Ports[s.ports[0].key()])), nil
}

// takenPort returns the want of a job whose service does not get its port.
func takenPort(job ci.Job, port int) consent.Want {
	return consent.Want{Kind: consent.TakenPort, What: strconv.Itoa(port), Service: job.Key}
}

// TakenPorts returns those wants for a service in the stack, as far as its ports are taken now.
func TakenPorts(job ci.Job, s ci.Service) (wants []consent.Want) {
	ports, _ := mappings(s) // the job reports it
	for _, m := range ports {
		if isTaken(m.host) {
			wants = append(wants, takenPort(job, m.host))
		}
	}
	return wants
}

// checkOwnPorts needs consent if the service's name would lead a job in a container to another server. That can happen
// only where all services share one loopback address.
func (s *service) checkOwnPorts() error {
	if s.job.Container == "" || s.address.Host != loopback {
		return nil
	}
	ports := []int{map[string]int{kindPostgres: portPostgres, kindRedis: portRedis}[kindOf(s.Image)]}
	for _, m := range s.ports {
		ports = append(ports, m.container)
	}
	for _, port := range ports {
		if isTaken(port) {
			if err := s.access.Require(takenPort(s.job, port)); err != nil {
				return err
			}
		}
	}
	return nil
}

// isTaken reports whether a server answers at a port of loopback. On macOS, listening there can succeed all the same.
func isTaken(port int) bool {
	conn, err := net.DialTimeout("tcp", hostPort(loopback, port), time.Second)
	if err == nil {
		_ = conn.Close()
	}
	return err == nil
}
