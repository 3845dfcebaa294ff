package cluster

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/judge"
)

func TestServerAddress_IsOnlyOfThisMachine(t *testing.T) {
	for text, want := range map[string]string{
		"3000": "localhost:3000", "http://127.0.0.1:8000/": "127.0.0.1:8000", "[::1]:80": "[::1]:80",
		"example.test:3000": "", "https://localhost:3000": "", "localhost": "", "0": "", "70000": "",
	} {
		address, err := ServerAddress(text)
		require.Equal(t, want, address, text)
		require.Equal(t, want == "", err != nil, text)
	}
}

func TestHostServer_HasEndedWhenItsPortCloses(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	server := &hostServer{address: listener.Addr().String()}
	require.Equal(t, judge.Process{App: server.address, Running: true}, server.process(t.Context()))
	require.NoError(t, listener.Close())
	for range 2 {
		require.Equal(t, judge.Process{App: server.address, Ends: 1}, server.process(t.Context()))
	}
}
