package forward

import (
	"context"
	"fmt"
	"io"
	"net"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// echoServer answers each request when the client has ended it. It returns a free port, and the argument that forwards
// this port to the server.
func echoServer(t *testing.T) (port int, argument string) {
	server, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = server.Close() })
	go func() {
		for {
			conn, err := server.Accept()
			if err != nil {
				return
			}
			request, _ := io.ReadAll(conn) // the client's end arrives
			_, _ = fmt.Fprintf(conn, "got %s", request)
			_ = conn.Close()
		}
	}()
	free, err := new(net.ListenConfig).Listen(t.Context(), "tcp", ":0")
	require.NoError(t, err)
	port = free.Addr().(*net.TCPAddr).Port
	require.NoError(t, free.Close())
	return port, fmt.Sprintf("%d=%s", port, server.Addr())
}

// ask sends a text as soon as the address accepts connections, and returns the answer.
func ask(t *testing.T, address string) string {
	var conn net.Conn
	require.Eventually(t, func() bool {
		var err error
		conn, err = new(net.Dialer).DialContext(t.Context(), "tcp", address)
		return err == nil
	}, 10*time.Second, 10*time.Millisecond)
	defer func() { _ = conn.Close() }()
	_, _ = io.WriteString(conn, "text") // a refused connection fails at any of these steps
	_ = conn.(*net.TCPConn).CloseWrite()
	answer, _ := io.ReadAll(conn)
	return string(answer)
}

func TestRun_CopiesBothWaysAndEnds(t *testing.T) {
	port, argument := echoServer(t)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- Run(ctx, []string{argument}) }()
	require.Equal(t, "got text", ask(t, fmt.Sprint("127.0.0.1:", port)))

	stop()
	require.ErrorIs(t, <-ended, context.Canceled)
}

func TestRun_RefusesClientsInTheNetworkOfTheTarget(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: it uses a second loopback address")
	}
	port, argument := echoServer(t)
	go func() { _ = Run(t.Context(), []string{OtherNetworks, argument}) }()
	require.Equal(t, "got text", ask(t, fmt.Sprint("127.0.0.2:", port)))
	require.Empty(t, ask(t, fmt.Sprint("127.0.0.1:", port)))
}

func TestCheckOwn_FindsAnotherContainerOfTheName(t *testing.T) {
	own := []net.Addr{&net.IPNet{IP: net.IPv4(172, 18, 0, 5), Mask: net.CIDRMask(16, 32)}}
	mine, other := net.IPAddr{IP: net.IPv4(172, 18, 0, 5)}, net.IPAddr{IP: net.IPv4(172, 18, 0, 9)}
	require.NoError(t, checkOwn("db", []net.IPAddr{mine}, own))
	require.ErrorContains(t, checkOwn("db", []net.IPAddr{mine, other}, own), "db is also the name of 172.18.0.9")
}
