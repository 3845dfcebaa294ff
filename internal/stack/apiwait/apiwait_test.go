package apiwait

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

func TestWhileRefused_WaitsOnlyForAClosedPort(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	config := &rest.Config{Host: "https://" + listener.Addr().String()}
	long, cancel := context.WithTimeout(t.Context(), timeout/2)
	defer cancel()
	WhileRefused(long, config)
	require.NoError(t, long.Err())

	require.NoError(t, listener.Close())
	deadline := time.Now().Add(2 * interval)
	short, cancel := context.WithDeadline(t.Context(), deadline)
	defer cancel()
	WhileRefused(short, config)
	// A dial reads the clock, so it can time out before the context has an error.
	require.False(t, time.Now().Before(deadline), "it returned while the port was closed")
}
