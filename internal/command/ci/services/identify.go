package services

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"
)

// identifyTimeout is long enough for a failover. Without a leader, PostgreSQL's port closes
// connections immediately.
const identifyTimeout = 15 * time.Second

// Identify returns an error unless the environment itself listens on its ports, so that no other
// program gets a password. PostgreSQL identifies itself with its certificate. Redis without TLS
// cannot, but the engine publishes either all ports of a node or none, so the owner of PostgreSQL's
// port also owns that of Redis.
func (e Environment) Identify(ctx context.Context) error {
	err := retry(ctx, identifyTimeout, func(ctx context.Context) (bool, error) {
		err := e.verifyPostgres(ctx)
		return !errors.Is(err, io.EOF) && !errors.Is(err, syscall.ECONNRESET), err
	})
	if err != nil {
		return err
	}
	server, err := dial(ctx, e.Redis)
	if err != nil {
		return err
	}
	return server.Close()
}

// verifyPostgres makes a TLS handshake with the server and sends nothing else. Source: PostgreSQL,
// "Message Flow", "SSL Session Encryption".
func (e Environment) verifyPostgres(ctx context.Context) error {
	conn, err := dial(ctx, e.Postgres)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	answer := make([]byte, 1)
	if err = send(conn, &pgproto3.SSLRequest{}); err == nil {
		_, err = io.ReadFull(conn, answer)
	}
	if err != nil {
		return fmt.Errorf("ask for TLS at %s: %w", e.Postgres, err)
	}
	if answer[0] != 'S' {
		return fmt.Errorf("another program listens at %s: it does not speak PostgreSQL's TLS", e.Postgres)
	}
	if err := tls.Client(conn, e.PostgresTLS).HandshakeContext(ctx); err != nil {
		return fmt.Errorf("verify the server at %s (see 'pawskind certs ca'): %w", e.Postgres, err)
	}
	return nil
}
