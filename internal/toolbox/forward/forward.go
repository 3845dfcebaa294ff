// Package forward forwards connections to other addresses.
package forward

import (
	"context"
	"io"
	"net"
	"strings"
	"sync"
	"time"
)

const dialTimeout = 10 * time.Second

// Run listens on ports, and forwards their connections to other addresses until the context ends. An argument is
// PORT=HOST:PORT, or a host name of this container. If another one gets that name, too, Run ends: clients would write
// to either.
func Run(ctx context.Context, arguments []string) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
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
		listener, err := new(net.ListenConfig).Listen(ctx, "tcp", ":"+port)
		if err != nil {
			return err
		}
		context.AfterFunc(ctx, func() { _ = listener.Close() })
		listeners.Go(func() { stop(serve(ctx, listener, target)) })
	}
	listeners.Wait()
	return context.Cause(ctx)
}

func serve(ctx context.Context, listener net.Listener, target string) error {
	for {
		client, err := listener.Accept()
		if err != nil {
			return err
		}
		go func() {
			defer func() { _ = client.Close() }()
			dialer := net.Dialer{Timeout: dialTimeout}
			server, err := dialer.DialContext(ctx, "tcp", target)
			if err != nil {
				return // the client sees a closed connection, as from a server that ends
			}
			defer func() { _ = server.Close() }()
			defer context.AfterFunc(ctx, func() { _, _ = client.Close(), server.Close() })()
			exchange(client, server)
		}()
	}
}

// exchange copies in both directions. It ends when both sides have.
func exchange(a, b net.Conn) {
	var both sync.WaitGroup
	for _, pair := range [][2]net.Conn{{a, b}, {b, a}} {
		both.Go(func() {
			_, _ = io.Copy(pair[0], pair[1])
			if one, ok := pair[0].(*net.TCPConn); ok {
				_ = one.CloseWrite()
			}
		})
	}
	both.Wait()
}
