package inject

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDisconnect_ResetsAnIdleConnection(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	client, err := net.Dial("tcp", listener.Addr().String())
	require.NoError(t, err)
	defer func() { _ = client.Close() }()
	server, err := listener.Accept()
	require.NoError(t, err)
	defer func() { _ = server.Close() }()

	n, self := &Node{Proc: "/proc"}, pod{processes: []process{{pid: os.Getpid()}}}
	list, err := n.sockets(self)
	require.NoError(t, err)
	list = slices.DeleteFunc(list, func(s socket) bool { return s.local.String() != listener.Addr().String() })
	require.Len(t, list, 1)
	if err := n.disconnect(self, list); errors.Is(err, syscall.EPERM) {
		t.Skip("needs root with the right to call pidfd_getfd")
	}
	_, err = client.Read(make([]byte, 1))
	require.ErrorIs(t, err, syscall.ECONNRESET)

	// The socket itself behaves as if its peer had sent the reset.
	_, err = server.Write([]byte("x"))
	require.ErrorIs(t, err, syscall.ECONNRESET)
	_, err = server.Read(make([]byte, 1))
	require.ErrorIs(t, err, io.EOF)
}

func TestMoveNames_CanBeUndone(t *testing.T) {
	const hosts = "127.0.0.1\tlocalhost\n10.96.0.7\tdb\tpostgres\n10.96.0.77\tcache\n"
	old := []netip.Addr{netip.MustParseAddr("10.96.0.7")}
	moved := moveNames(hosts, []string{"leader.shop.svc"}, old, "10.244.0.9")
	require.Equal(t, "10.244.0.9\tleader leader.shop leader.shop.svc leader.shop.svc.cluster.local db postgres"+
		" # moved by pawskind\n127.0.0.1\tlocalhost\n# pawskind: 10.96.0.7\tdb\tpostgres\n10.96.0.77\tcache\n", moved)
	require.Equal(t, moved, moveNames(moved, []string{"leader.shop.svc"}, old, "10.244.0.9"))
	require.Equal(t, hosts, restoreNames(moved))
	require.Contains(t, moveNames("", []string{"node_db"}, old, "10.244.0.9"), "10.244.0.9\tnode_db #")
}
