package forward

import (
	"context"
	"net"
	"sync"
	"time"
)

const (
	largestDatagram = 65535
	// idleTimeout is how long a client without traffic keeps its socket, as in Docker's proxy.
	idleTimeout = 90 * time.Second
)

// serveUDP forwards the datagrams of each client by a socket of its own, so that the replies find it.
func serveUDP(ctx context.Context, socket net.PacketConn, target string) error {
	var servers sync.Map
	buffer := make([]byte, largestDatagram)
	for {
		n, client, err := socket.ReadFrom(buffer)
		if err != nil {
			return err
		}
		known, _ := servers.Load(client.String())
		server, found := known.(net.Conn)
		if !found {
			if server, err = dial(ctx, "udp4", target); err != nil {
				continue // the datagram is lost
			}
			servers.Store(client.String(), server)
			go func() {
				defer servers.Delete(client.String())
				passReplies(server, socket, client)
			}()
		}
		_ = server.SetReadDeadline(time.Now().Add(idleTimeout))
		_, _ = server.Write(buffer[:n])
	}
}

func passReplies(server net.Conn, socket net.PacketConn, client net.Addr) {
	defer func() { _ = server.Close() }()
	buffer := make([]byte, largestDatagram)
	for {
		n, err := server.Read(buffer)
		if err != nil {
			return
		}
		_ = server.SetReadDeadline(time.Now().Add(idleTimeout))
		_, _ = socket.WriteTo(buffer[:n], client)
	}
}
