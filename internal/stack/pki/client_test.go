package pki

import (
	"crypto/tls"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestClientConfig_FollowsACARotation(t *testing.T) {
	w := newWorld(t)
	w.now = time.Now()
	w.plan()
	current := w.issued[Etcd]
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	server.TLS = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
		pair, err := tls.X509KeyPair(current.Certificate, current.Key)
		return &tls.Config{Certificates: []tls.Certificate{pair}}, err
	}}
	server.StartTLS()
	defer server.Close()
	trusted := w.issued[EtcdPeer]
	read := func() (Issued, error) { return trusted, nil }
	connect := func(config *tls.Config) error {
		connection, err := tls.Dial("tcp", server.Listener.Addr().String(), config)
		if err == nil {
			_ = connection.Close()
		}
		return err
	}
	client := ClientConfig("etcd-1.etcd.paws.svc", read)
	require.NoError(t, connect(client))
	require.NoError(t, connect(ClientConfig("127.0.0.1", read)))
	require.ErrorContains(t, connect(ClientConfig("redis", read)), "not redis")
	require.ErrorContains(t, connect(ClientConfig("", read)), "no server name")

	other := newWorld(t)
	other.now = w.now
	other.plan()
	current = other.issued[Etcd]
	require.ErrorContains(t, connect(client), "unknown authority")
	trusted = other.issued[EtcdPeer]
	require.NoError(t, connect(client))
}
