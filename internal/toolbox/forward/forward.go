// Package forward forwards connections to other addresses.
package forward

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/stack/forwardapi"
)

const dialTimeout = 10 * time.Second

// Run listens on ports, and forwards their connections to other addresses until the context ends. An argument is
// PORT=HOST:PORT, PORT/udp=HOST:PORT, or a host name of this container. If another one gets that name, too, Run ends:
// clients would write to either. After a comma, an address can follow for networks without DNS.
func Run(ctx context.Context, arguments []string, copies *Copies) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	otherNetworks := len(arguments) > 0 && arguments[0] == forwardapi.OtherNetworks
	if otherNetworks {
		arguments = arguments[1:]
	}
	var listeners sync.WaitGroup
	for _, argument := range arguments {
		port, target, found := strings.Cut(argument, "=")
		if !found {
			if err := alone(ctx, argument); err != nil {
				return err
			}
			listeners.Go(func() { stop(watch(ctx, argument)) })
			continue
		}
		if port, isUDP := strings.CutSuffix(port, "/udp"); isUDP {
			socket, err := new(net.ListenConfig).ListenPacket(ctx, "udp", ":"+port)
			if err != nil {
				return err
			}
			context.AfterFunc(ctx, func() { _ = socket.Close() })
			listeners.Go(func() { stop(serveUDP(ctx, socket, target)) })
			continue
		}
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", ":"+port)
		if err != nil {
			return err
		}
		context.AfterFunc(ctx, func() { _ = listener.Close() })
		listeners.Go(func() { stop(copies.forward(ctx, listener, target, otherNetworks)) })
	}
	listeners.Wait()
	return context.Cause(ctx)
}

// dial connects to a target. Node ports have only IPv4.
func dial(ctx context.Context, network, target string) (net.Conn, error) {
	dialer := net.Dialer{Timeout: dialTimeout}
	name, address, _ := strings.Cut(target, ",")
	conn, err := dialer.DialContext(ctx, network, name)
	if _, unknown := errors.AsType[*net.DNSError](err); unknown && address != "" {
		return dialer.DialContext(ctx, network, address)
	}
	return conn, err
}

func (c *Copies) forward(ctx context.Context, listener net.Listener, target string, otherNetworks bool) error {
	for {
		client, err := accept.Next(listener)
		if err != nil {
			return err
		}
		go func() {
			defer func() { _ = client.Close() }()
			server, err := dial(ctx, "tcp4", target)
			if err != nil {
				return // the client sees a closed connection, as from a server that ends
			}
			defer func() { _ = server.Close() }()
			if otherNetworks && localIP(client) == localIP(server) {
				return
			}
			defer context.AfterFunc(ctx, func() { _, _ = client.Close(), server.Close() })()
			c.exchange(client, server)
		}()
	}
}

// localIP returns this container's address in the network of a connection.
func localIP(conn net.Conn) string {
	ip, _, _ := net.SplitHostPort(conn.LocalAddr().String())
	return ip
}
