// Package relay lets a process on a developer's machine take the place of an app. A pod accepts the app's connections
// and passes them through one connection to the machine, and opens connections in the cluster for the process there.
package relay

import (
	"bufio"
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/hashicorp/yamux"
)

// Ports of the pod besides the app's own.
const (
	// PortTunnel accepts the connection of the developer's machine.
	PortTunnel = 7070
	// PortReady answers 200 while that connection exists and the process there has been ready.
	PortReady = 7071
)

// TokenVariable is the variable with the pod's token.
const TokenVariable = "RELAY_TOKEN"

// dialTimeout limits the wait for a server in the cluster.
const dialTimeout = 10 * time.Second

// settings find a lost peer within four seconds.
func settings() *yamux.Config {
	config := yamux.DefaultConfig()
	config.KeepAliveInterval, config.ConnectionWriteTimeout = 2*time.Second, 2*time.Second
	config.LogOutput = io.Discard
	return config
}

// Pod is the side in the cluster.
type Pod struct {
	// Port is the app's port.
	Port int
	// Token is what a machine has to send first. Every user of the developer's machine can reach the tunnel.
	Token string

	mu      sync.Mutex
	session *yamux.Session
	// ready is the session of the last machine that has announced its process.
	ready *yamux.Session
}

// announcement is what a machine sends in place of an address when its process is ready for the first time.
const announcement = "ready\n"

// Run serves until an error. It returns after abandoned without a developer's machine.
func (p *Pod) Run(ctx context.Context, abandoned time.Duration) error {
	app, err := net.Listen("tcp", fmt.Sprintf(":%d", p.Port))
	if err != nil {
		return err
	}
	tunnel, err := net.Listen("tcp", fmt.Sprintf("localhost:%d", PortTunnel))
	if err != nil {
		return err
	}
	failed := make(chan error, 3)
	go func() { failed <- p.accept(app) }()
	go func() { failed <- p.acceptTunnels(tunnel) }()
	go func() { failed <- p.serveReady() }()
	seen := time.Now()
	for {
		select {
		case <-ctx.Done():
			return nil
		case err := <-failed:
			return err
		case <-time.After(time.Second):
		}
		if p.connected() != nil {
			seen = time.Now()
		} else if time.Since(seen) > abandoned {
			return nil
		}
	}
}

func (p *Pod) connected() *yamux.Session {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.session == nil || p.session.IsClosed() {
		return nil
	}
	return p.session
}

// serves reports whether the process on the connected machine can take the app's place.
func (p *Pod) serves() bool {
	session := p.connected()
	p.mu.Lock()
	defer p.mu.Unlock()
	return session != nil && session == p.ready
}

func (p *Pod) serveReady() error {
	server := &http.Server{
		Addr: fmt.Sprintf(":%d", PortReady), ReadHeaderTimeout: 5 * time.Second,
		Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if !p.serves() {
				http.Error(w, "no process on a machine is ready", http.StatusServiceUnavailable)
			}
		}),
	}
	return server.ListenAndServe()
}

// accept passes the app's connections to the machine.
func (p *Pod) accept(listener net.Listener) error {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return err
		}
		go func() {
			session := p.connected()
			if session == nil {
				_ = conn.Close()
				return
			}
			stream, err := session.Open()
			if err != nil {
				_ = conn.Close()
				return
			}
			Join(conn, stream)
		}()
	}
}

// acceptTunnels accepts machines. A new one replaces the one before.
func (p *Pod) acceptTunnels(listener net.Listener) error {
	for {
		conn, err := listener.Accept()
		if err != nil {
			return err
		}
		go func() {
			if !p.admits(conn) {
				_ = conn.Close()
				return
			}
			session, err := yamux.Server(conn, settings())
			if err != nil {
				_ = conn.Close()
				return
			}
			p.mu.Lock()
			if p.session != nil {
				_ = p.session.Close()
			}
			p.session = session
			p.mu.Unlock()
			p.serveMachine(session)
		}()
	}
}

// admits reads the token of a machine.
func (p *Pod) admits(conn net.Conn) bool {
	if err := conn.SetReadDeadline(time.Now().Add(dialTimeout)); err != nil {
		return false
	}
	sent := make([]byte, len(p.Token))
	if _, err := io.ReadFull(conn, sent); err != nil || subtle.ConstantTimeCompare(sent, []byte(p.Token)) != 1 {
		return false
	}
	return len(sent) > 0 && conn.SetReadDeadline(time.Time{}) == nil
}

// serveMachine opens the connections that the machine asks for. Each stream begins with a line that has the address, or
// is an announcement.
func (p *Pod) serveMachine(session *yamux.Session) {
	for {
		stream, err := session.Accept()
		if err != nil {
			return
		}
		go func() {
			reader := bufio.NewReader(stream)
			address, err := reader.ReadString('\n')
			if address == announcement {
				p.mu.Lock()
				p.ready = session
				p.mu.Unlock()
			}
			if err != nil || address == announcement {
				_ = stream.Close()
				return
			}
			conn, err := net.DialTimeout("tcp", address[:len(address)-1], dialTimeout)
			if err != nil {
				_ = stream.Close()
				return
			}
			Join(conn, &buffered{stream, reader})
		}()
	}
}

// buffered is a connection of which a part was read already.
type buffered struct {
	net.Conn
	reader *bufio.Reader
}

func (b *buffered) Read(p []byte) (int, error) { return b.reader.Read(p) }

// Join copies in both directions until both ends are closed.
func Join(a, b net.Conn) {
	var wg sync.WaitGroup
	copyTo := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		if half, ok := to.(interface{ CloseWrite() error }); ok {
			_ = half.CloseWrite()
			return
		}
		_ = to.Close()
	}
	wg.Go(func() { copyTo(a, b) })
	wg.Go(func() { copyTo(b, a) })
	wg.Wait()
	_, _ = a.Close(), b.Close()
}

// Machine is the side of the developer.
type Machine struct {
	session *yamux.Session
	process *Process
}

// Connect starts to serve the app's connections over a connection to the pod, which has admitted it. It fails if the
// pod does not answer. The pod takes the app's place when the process is ready.
func Connect(conn net.Conn, process *Process) (*Machine, error) {
	session, err := yamux.Client(conn, settings())
	if err != nil {
		return nil, err
	}
	if _, err := session.Ping(); err != nil {
		_ = session.Close()
		return nil, fmt.Errorf("the relay does not answer: %w", err)
	}
	m := &Machine{session, process}
	go m.serve()
	go m.announce()
	return m, nil
}

// announce tells the pod when the process is ready.
func (m *Machine) announce() {
	if !m.process.awaitReady(m.Done(), time.Time{}) {
		return
	}
	for !m.delivered() {
		select {
		case <-m.Done():
			return
		case <-time.After(readinessInterval):
		}
	}
}

// announceTimeout is how long the pod may take to read an announcement.
const announceTimeout = 2 * time.Second

// delivered sends the announcement and reports whether the pod has read it. On a busy machine the connection can lose a
// message and go on.
func (m *Machine) delivered() bool {
	stream, err := m.session.Open()
	if err != nil {
		return false
	}
	defer func() { _ = stream.Close() }()
	_ = stream.SetDeadline(time.Now().Add(announceTimeout))
	if _, err := io.WriteString(stream, announcement); err != nil {
		return false
	}
	_, err = stream.Read(make([]byte, 1))
	return errors.Is(err, io.EOF)
}

// Done is closed when the connection to the pod is lost.
func (m *Machine) Done() <-chan struct{} { return m.session.CloseChan() }

// Close ends the connection to the pod.
func (m *Machine) Close() error { return m.session.Close() }

func (m *Machine) serve() {
	for {
		stream, err := m.session.Accept()
		if err != nil {
			return
		}
		go func() {
			defer func() { _ = stream.Close() }()
			if conn, err := m.dialLocal(); err == nil {
				(&passage{client: stream, server: conn, dial: m.dialLocal}).run()
			}
		}()
	}
}

func (m *Machine) dialLocal() (net.Conn, error) { return m.process.dial(m.Done()) }

// Dial opens a connection to a host and port in the cluster.
func (m *Machine) Dial(address string) (net.Conn, error) {
	stream, err := m.session.Open()
	if err != nil {
		return nil, err
	}
	if _, err := fmt.Fprintf(stream, "%s\n", address); err != nil {
		_ = stream.Close()
		return nil, err
	}
	return stream, nil
}
