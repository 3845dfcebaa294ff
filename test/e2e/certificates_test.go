package e2e

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"
)

// servedSerial returns the serial number of the certificate that the PostgreSQL leader uses.
func servedSerial(t *testing.T) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
	defer cancel()
	conn, err := pgx.Connect(ctx, databaseURL(t))
	require.NoError(t, err)
	defer func() { _ = conn.Close(ctx) }()
	secured, isTLS := conn.PgConn().Conn().(*tls.Conn)
	require.True(t, isTLS)
	return secured.ConnectionState().PeerCertificates[0].SerialNumber.String()
}

// Running members load renewed certificates.
func TestCertificatesAreRenewedWithoutARestart(t *testing.T) {
	in(t, alone, "repairs")
	before, pods := servedSerial(t), podIDs(t)
	ok(t, "certs", "renew", "--yes")
	eventually(t, 3*time.Minute, "PostgreSQL shows the new certificate", func() bool { return servedSerial(t) != before })
	healthy(t, time.Minute)
	require.Equal(t, pods, podIDs(t))
	ok(t, "switchover", "--yes") // uses Patroni's REST API, etcd and new replication connections
	healthy(t, time.Minute)
}

// The CA is rotated while clients connect. Only the switchovers interrupt them, the apps trust each certificate, and
// certificates of the old CA are no longer in use.
func TestTheCAIsRotatedUnderClients(t *testing.T) {
	in(t, alone, "repairs")
	authority := func() *x509.CertPool {
		content, err := os.ReadFile(filepath.Join(home, ".local/ca.crt"))
		require.NoError(t, err)
		pool := x509.NewCertPool()
		require.True(t, pool.AppendCertsFromPEM(content))
		return pool
	}
	trusted := func(pool *x509.CertPool) error {
		config, err := pgx.ParseConfig(databaseURL(t))
		require.NoError(t, err)
		config.TLSConfig, config.Fallbacks = &tls.Config{RootCAs: pool, ServerName: "patroni-leader"}, nil
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		conn, err := pgx.ConnectConfig(ctx, config)
		if err == nil {
			_ = conn.Close(ctx)
		}
		return err
	}
	ok(t, "certs", "ca")
	old, pods := authority(), podIDs(t)
	require.NoError(t, trusted(old))
	promotions := len(inspectPostgres(t).History)
	var failures []string
	outages := underWrites(t, func() {
		failures = underRequests(t, func() { ok(t, "certs", "rotate-ca", "--yes") })
	})
	t.Logf("outages: %q, failed requests: %q", outages, failures)
	healthy(t, 3*time.Minute)
	require.Len(t, inspectPostgres(t).History[promotions:], 2, "one switchover in each rolling restart")
	require.LessOrEqual(t, len(outages), 2)
	for _, failure := range failures {
		require.Regexp(t, "^503", failure, "the backend itself must stay available")
	}
	require.NotRegexp(t, "PKIX|CertPath|CertificateException", ok(t, "logs", "backend", "--tail=-1").stdout)
	require.NoError(t, trusted(authority()))
	require.ErrorContains(t, trusted(old), "certificate signed by unknown authority")
	for name := range podIDs(t) {
		if strings.HasPrefix(name, "backend") {
			require.NotContains(t, pods, name, "the backend must restart with the new CA")
		}
	}
	ok(t, "switchover", "--yes") // uses Patroni's REST API, etcd and new replication connections
	healthy(t, time.Minute)
	require.Contains(t, fetch(t, backendPort, "/actuator/health"), `"UP"`)
}
