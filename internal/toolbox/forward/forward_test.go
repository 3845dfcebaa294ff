package forward

import (
	"context"
	"fmt"
	"io"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRun_CopiesBothWaysAndEnds(t *testing.T) {
	server, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = server.Close() }()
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
	port := free.Addr().(*net.TCPAddr).Port
	require.NoError(t, free.Close())

	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- Run(ctx, []string{fmt.Sprintf("%d=%s", port, server.Addr())}) }()
	var conn net.Conn
	require.Eventually(t, func() bool {
		conn, err = new(net.Dialer).DialContext(t.Context(), "tcp", fmt.Sprintf("127.0.0.1:%d", port))
		return err == nil
	}, 10*time.Second, 10*time.Millisecond)
	_, err = io.WriteString(conn, "text")
	require.NoError(t, err)
	require.NoError(t, conn.(*net.TCPConn).CloseWrite())
	answer, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.Equal(t, "got text", string(answer))

	stop()
	require.ErrorIs(t, <-ended, context.Canceled)
}

func TestCheckOwn_FindsAnotherContainerOfTheName(t *testing.T) {
	own := []net.Addr{&net.IPNet{IP: net.IPv4(172, 18, 0, 5), Mask: net.CIDRMask(16, 32)}}
	mine, other := net.IPAddr{IP: net.IPv4(172, 18, 0, 5)}, net.IPAddr{IP: net.IPv4(172, 18, 0, 9)}
	require.NoError(t, checkOwn("db", []net.IPAddr{mine}, own))
	require.ErrorContains(t, checkOwn("db", []net.IPAddr{mine, other}, own), "db is also the name of 172.18.0.9")
}
