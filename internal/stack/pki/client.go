package pki

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
)

// ClientConfig returns the configuration of a client that verifies servers. It calls read for each handshake, so the
// client keeps working after a CA rotation. If read returns a certificate, the client presents it.
func ClientConfig(serverName string, read func() (Issued, error)) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12, ServerName: serverName,
		// VerifyConnection replaces the standard verification, which would know only the roots of the time when this
		// configuration was created.
		InsecureSkipVerify: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			issued, err := read()
			if err != nil {
				return fmt.Errorf("read the trusted CAs: %w", err)
			}
			return verify(state, serverName, issued.Roots)
		},
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			issued, err := read()
			if err != nil || len(issued.Certificate) == 0 {
				return &tls.Certificate{}, err
			}
			pair, err := tls.X509KeyPair(issued.Certificate, issued.Key)
			return &pair, err
		},
	}
}

// TrustFile returns the configuration of a client that verifies a server by its name or IP address. It reads the roots
// from a file for each handshake.
func TrustFile(serverName, file string) *tls.Config {
	return ClientConfig(serverName, func() (Issued, error) {
		roots, err := os.ReadFile(file)
		return Issued{Roots: roots}, err
	})
}

// verify verifies the server's certificate for a name. The name is not taken from the state, which has none for an IP
// address.
func verify(state tls.ConnectionState, name string, roots []byte) error {
	if len(state.PeerCertificates) == 0 {
		return errors.New("the server shows no certificate")
	}
	if name == "" {
		return errors.New("no server name to verify the certificate against")
	}
	_, err := state.PeerCertificates[0].Verify(x509.VerifyOptions{
		DNSName: name, Roots: pool(certificates(roots)), Intermediates: pool(state.PeerCertificates[1:]),
	})
	return err
}
