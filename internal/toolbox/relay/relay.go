// Package relay is the pod that takes the place of an app under `pawskind dev`. It passes the app's connections through
// one tunnel to the developer's machine, and opens connections in the cluster for the process there.
package relay

import (
	"bufio"
	"context"
	"crypto/subtle"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/hashicorp/yamux"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/stack/relayapi"
)

// dialTimeout limits the wait for a server in the cluster.
const dialTimeout = 10 * time.Second

// Pod is the cluster's end of the tunnel.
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

// Run serves until an error. It returns after abandoned without a developer's machine.
func (p *Pod) Run(ctx context.Context, abandoned time.Duration) error {
	app, err := net.Listen("tcp", fmt.Sprintf(":%d", p.Port))
	if err != nil {
		return err
	}
	tunnel, err := net.Listen("tcp", fmt.Sprintf("localhost:%d", relayapi.PortTunnel))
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
		Addr: fmt.Sprintf(":%d", relayapi.PortReady), ReadHeaderTimeout: 5 * time.Second,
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
		conn, err := accept.Next(listener)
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
			relayapi.Join(conn, stream)
		}()
	}
}

// acceptTunnels accepts machines. A new one replaces the one before.
func (p *Pod) acceptTunnels(listener net.Listener) error {
	for {
		conn, err := accept.Next(listener)
		if err != nil {
			return err
		}
		go func() {
			if !p.admits(conn) {
				_ = conn.Close()
				return
			}
			session, err := yamux.Server(conn, relayapi.YamuxConfig())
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
			if address == relayapi.Announcement {
				p.mu.Lock()
				p.ready = session
				p.mu.Unlock()
			}
			if err != nil || address == relayapi.Announcement {
				_ = stream.Close()
				return
			}
			conn, err := net.DialTimeout("tcp", address[:len(address)-1], dialTimeout)
			if err != nil {
				_ = stream.Close()
				return
			}
			relayapi.Join(conn, &buffered{stream, reader})
		}()
	}
}

// buffered is a connection of which a part was read already.
type buffered struct {
	net.Conn
	reader *bufio.Reader
}

func (b *buffered) Read(p []byte) (int, error) { return b.reader.Read(p) }
