// Package dev runs apps on the developer's machine in the place of their pods.
package dev

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/command/dev/names"
	"github.com/paws360/pawskind/internal/command/dev/tunnel"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/relayapi"
)

// holdTimeout is how long a request waits for an app that restarts.
const holdTimeout = 30 * time.Second

// Cluster starts relays and connects to them.
type Cluster interface {
	// Start starts the relay of an app.
	Start(ctx context.Context, app string) error
	// Connect connects to it.
	Connect(ctx context.Context, app string) (net.Conn, error)
}

// Target is an app and the process on this machine that takes its place.
type Target struct {
	App string
	// Port is the port of the process on this machine.
	Port int
	// Readiness is the path of its readiness check. If empty, an open port is enough.
	Readiness string
}

// Place is the place of an app that a process on this machine takes.
type Place struct {
	Target

	cluster Cluster
	process *tunnel.Process
	machine atomic.Pointer[tunnel.Machine]
}

// Take takes the place of an app as soon as the process is ready, until the context ends. The caller stops the relay
// then. It connects again after an interruption, such as a restart of the cluster or the laptop's sleep.
func Take(ctx context.Context, cluster Cluster, target Target, lost func(error)) (*Place, error) {
	p := &Place{Target: target, cluster: cluster, process: &tunnel.Process{
		Address: fmt.Sprintf("127.0.0.1:%d", target.Port), Readiness: target.Readiness, HoldTimeout: holdTimeout,
	}}
	if err := cluster.Start(ctx, target.App); err != nil {
		return nil, err
	}
	if err := p.connectWithin(ctx, startTimeout); err != nil {
		return nil, err
	}
	go p.hold(ctx, lost)
	return p, nil
}

// startTimeout is how long a relay may take to answer after its start.
const startTimeout = 15 * time.Second

// connectWithin tries to connect until it succeeds.
func (p *Place) connectWithin(ctx context.Context, timeout time.Duration) error {
	for deadline := time.Now().Add(timeout); ; {
		err := p.connect(ctx)
		if err == nil || ctx.Err() != nil || time.Now().After(deadline) {
			return err
		}
		_ = sleep.For(ctx, 100*time.Millisecond)
	}
}

func (p *Place) connect(ctx context.Context) error {
	conn, err := p.cluster.Connect(ctx, p.App)
	if err != nil {
		return err
	}
	machine, err := tunnel.Connect(conn, p.process)
	if err != nil {
		return err
	}
	p.machine.Store(machine)
	return nil
}

func (p *Place) hold(ctx context.Context, lost func(error)) {
	for {
		select {
		case <-ctx.Done():
			_ = p.machine.Load().Close()
			return
		case <-p.machine.Load().Done():
		}
		if ctx.Err() != nil {
			continue
		}
		lost(fmt.Errorf("the connection of %s to the cluster was lost: connecting again", p.App))
		for ctx.Err() == nil && p.connectWithin(ctx, 2*time.Second) != nil {
			_ = p.cluster.Start(ctx, p.App) // the pod is gone, too
		}
	}
}

// Await waits until the app's address on this machine leads to the process. An app without one only has to be ready.
func (p *Place) Await(ctx context.Context, address string) error {
	taken := p.process.Reached
	if address == "" {
		taken = p.process.Serves
	}
	for !taken() {
		if conn, err := net.DialTimeout("tcp", address, time.Second); err == nil {
			_ = conn.Close()
		}
		if sleep.For(ctx, 200*time.Millisecond) != nil {
			return ctx.Err()
		}
	}
	return nil
}

// Listens reports whether the process accepts connections.
func (p *Place) Listens() bool {
	conn, err := net.DialTimeout("tcp", fmt.Sprintf("127.0.0.1:%d", p.Port), time.Second)
	if err != nil {
		return false
	}
	return conn.Close() == nil
}

// Dial opens a connection to a server in the cluster, from where the app's pods are.
func (p *Place) Dial(address string) (net.Conn, error) { return p.machine.Load().Dial(address) }

// ErrLoopback means that this system has only one loopback address.
var ErrLoopback = errors.New("this system does not know the loopback address")

// blockPort is the port by which a command claims a block of loopback addresses.
const blockPort = 7077

// ClaimBlock returns a block of loopback addresses that no other command uses, until the context ends. Systems with a
// single loopback address have one block.
func ClaimBlock(ctx context.Context) (int, error) {
	for block := range names.Blocks {
		address := names.Number(make([]names.Host, 1), block)[0].Address
		listener, err := net.Listen("tcp", fmt.Sprintf("%s:%d", address, blockPort))
		switch {
		case errors.Is(err, syscall.EADDRNOTAVAIL):
			return 0, nil
		case err == nil:
			context.AfterFunc(ctx, func() { _ = listener.Close() })
			return block, nil
		}
	}
	return 0, errors.New("too many commands use loopback addresses")
}

// Serve makes the hosts of the cluster reachable at their loopback addresses, until the context ends. It skips ports
// below 1024 if only administrators may use them, and returns their addresses.
func Serve(ctx context.Context, hosts []names.Host, dial func(string) (net.Conn, error)) (skipped []string, err error) {
	for _, host := range hosts {
		for _, port := range host.Ports {
			listener, err := net.Listen("tcp", fmt.Sprintf("%s:%d", host.Address, port))
			if errors.Is(err, syscall.EADDRNOTAVAIL) {
				return skipped, fmt.Errorf("%w %s: run sudo ifconfig lo0 alias %s", ErrLoopback, host.Address, host.Address)
			}
			if errors.Is(err, syscall.EACCES) {
				skipped = append(skipped, fmt.Sprintf("%s:%d", host.Target, port))
				continue
			}
			if err != nil {
				return skipped, fmt.Errorf("listen for %s: %w", host.Target, err)
			}
			context.AfterFunc(ctx, func() { _ = listener.Close() })
			go forward(listener, fmt.Sprintf("%s:%d", host.Target, port), dial)
		}
	}
	return skipped, nil
}

func forward(listener net.Listener, target string, dial func(address string) (net.Conn, error)) {
	for {
		conn, err := accept.Next(listener)
		if err != nil {
			return
		}
		go func() {
			server, err := dial(target)
			if err != nil {
				_ = conn.Close()
				return
			}
			relayapi.Join(conn, server)
		}()
	}
}
