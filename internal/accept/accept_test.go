package accept

import (
	"net"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// watched calls a function after each Accept that fails.
type watched struct {
	net.Listener
	failed func(error)
}

func (w watched) Accept() (net.Conn, error) {
	conn, err := w.Listener.Accept()
	if err != nil {
		w.failed(err)
	}
	return conn, err
}

// withoutDescriptors returns a listener with a waiting client, and a function that ends the shortage of descriptors.
func withoutDescriptors(t *testing.T) (listener net.Listener, restore func()) {
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	client, err := new(net.Dialer).DialContext(t.Context(), "tcp", listener.Addr().String())
	require.NoError(t, err)
	var limit syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit))
	restore = func() { require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &limit)) }
	t.Cleanup(func() {
		restore()
		_, _ = client.Close(), listener.Close()
	})
	require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Max: limit.Max}))
	return listener, restore
}

func TestNext_WaitsForAFreeDescriptor(t *testing.T) {
	listener, restore := withoutDescriptors(t)
	var failure error
	conn, err := Next(watched{listener, func(err error) {
		failure = err
		restore()
	}})
	require.ErrorIs(t, failure, syscall.EMFILE)
	require.NoError(t, err)
	require.NoError(t, conn.Close())
}

func TestNext_EndsWhenTheListenerIsClosed(t *testing.T) {
	listener, _ := withoutDescriptors(t)
	_, err := Next(watched{listener, func(error) { _ = listener.Close() }})
	require.ErrorIs(t, err, net.ErrClosed)
}
