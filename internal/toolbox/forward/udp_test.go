package forward

import (
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestServeUDP_GivesEachClientItsReplies(t *testing.T) {
	listen := func() net.PacketConn {
		socket, err := net.ListenPacket("udp4", "127.0.0.1:0")
		require.NoError(t, err)
		t.Cleanup(func() { _ = socket.Close() })
		require.NoError(t, socket.SetDeadline(time.Now().Add(time.Minute)))
		return socket
	}
	server, front := listen(), listen()
	go func() { _ = serveUDP(t.Context(), front, server.LocalAddr().String()) }()
	clients, buffer := map[string]net.PacketConn{"a": listen(), "b": listen()}, make([]byte, 9)
	for name, client := range clients {
		_, err := client.WriteTo([]byte(name), front.LocalAddr())
		require.NoError(t, err)
	}
	for range clients {
		n, from, err := server.ReadFrom(buffer)
		require.NoError(t, err)
		_, err = server.WriteTo(buffer[:n], from)
		require.NoError(t, err)
	}
	for name, client := range clients {
		n, _, err := client.ReadFrom(buffer)
		require.NoError(t, err)
		require.Equal(t, name, string(buffer[:n]))
	}
}
