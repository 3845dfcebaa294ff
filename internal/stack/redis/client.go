package redis

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"sync"

	"github.com/redis/go-redis/v9"

	"github.com/paws360/pawskind/internal/naming"
)

// Configure sets the rules on every Sentinel.
func (p *Prober) Configure(ctx context.Context, c Config, rules Rules) error {
	failed := make([]error, c.Sentinels)
	var wg sync.WaitGroup
	for i := range failed {
		wg.Go(func() {
			failed[i] = p.sentinelCommand(ctx, c, int32(i)+1, "set", c.masterName(),
				"quorum", rules.Quorum, "down-after-milliseconds", rules.DownAfterMilliseconds)
			if rules.TiltMilliseconds != 0 {
				failed[i] = errors.Join(failed[i],
					p.sentinelCommand(ctx, c, int32(i)+1, "debug", "tilt-period", rules.TiltMilliseconds))
			}
		})
	}
	wg.Wait()
	return errors.Join(failed...)
}

// ResetOne makes one Sentinel forget all replicas and other Sentinels. It finds the existing ones again within seconds.
// See NextReset.
func (p *Prober) ResetOne(ctx context.Context, c Config, ordinal int32) error {
	return p.sentinelCommand(ctx, c, ordinal, "reset", c.masterName())
}

// Follow makes one server a replica of the master at the given host. See StrayReplica.
func (p *Prober) Follow(ctx context.Context, c Config, ordinal int32, master string) error {
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	if err := p.server(c, ordinal).Do(ctx, "replicaof", master, naming.PortRedis).Err(); err != nil {
		return fmt.Errorf("make %s follow %s: %w", naming.Member(naming.Redis, ordinal), master, err)
	}
	return nil
}

func (p *Prober) sentinelCommand(ctx context.Context, c Config, ordinal int32, command ...any) error {
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	if err := p.sentinel(c, ordinal).Do(ctx, append([]any{"sentinel"}, command...)...).Err(); err != nil {
		return fmt.Errorf("make %s %s: %w", naming.Member(naming.Sentinel, ordinal), command[0], err)
	}
	return nil
}

func (p *Prober) server(c Config, ordinal int32) *redis.Client {
	return p.client(c, naming.Redis, ordinal, naming.PortRedis, "config", "get", "replica-announce-ip")
}

func (p *Prober) sentinel(c Config, ordinal int32) *redis.Client {
	return p.client(c, naming.Sentinel, ordinal, naming.PortSentinel, "sentinel", "config", "get", "announce-ip")
}

// client returns the connection to a member, or a new one if the password or the CA certificates have changed.
// nameQuery is the command that returns the member's own name. The pool has go-redis's default size: after as many
// failed dials as a pool has connections, go-redis stops connecting for a second.
func (p *Prober) client(c Config, component string, ordinal int32, port int, nameQuery ...any) *redis.Client {
	address := p.Address(c.Namespace, component, ordinal, port)
	p.mu.Lock()
	defer p.mu.Unlock()
	if k, ok := p.clients[address]; ok {
		if k.password == c.Password && k.roots == c.Roots && k.tls == c.TLS {
			return k.Client
		}
		_ = k.Close()
	}
	client := redis.NewClient(&redis.Options{
		Addr: address, Username: UserOperator, Password: c.Password, ClientName: "pawskind-probe",
		TLSConfig: c.tls(), Protocol: 2, DisableIdentity: true, MaxRetries: -1, DialerRetries: 1,
		DialTimeout: c.Timeout, ReadTimeout: c.Timeout, WriteTimeout: c.Timeout, ContextTimeoutEnabled: true,
		OnConnect: func(ctx context.Context, conn *redis.Conn) error {
			return verifyMember(ctx, conn, naming.MemberHost(c.Namespace, component, ordinal), nameQuery)
		},
	})
	p.clients[address] = kept{client, c.Password, c.Roots, c.TLS}
	return client
}

// verifyMember fails if another member answers than the expected one. After a restart of all members, a DNS name can
// lead for a while to an address that another member has now.
func verifyMember(ctx context.Context, conn *redis.Conn, host string, nameQuery []any) error {
	answer := redis.NewMapStringStringCmd(ctx, nameQuery...)
	if err := conn.Process(ctx, answer); err != nil {
		return err
	}
	for _, announced := range answer.Val() {
		if announced != host {
			return fmt.Errorf("%s answers at its address", orNone(memberOf(announced)))
		}
	}
	return nil
}

func (c Config) tls() *tls.Config {
	if !c.TLS {
		return nil
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(c.Roots))
	return &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
}

// Forget closes the connections to an environment's members.
func (p *Prober) Forget(c Config) {
	p.mu.Lock()
	defer p.mu.Unlock()
	closeAt := func(address string) {
		if k, ok := p.clients[address]; ok {
			_ = k.Close()
			delete(p.clients, address)
		}
	}
	for o := int32(1); o <= c.Replicas; o++ {
		closeAt(p.Address(c.Namespace, naming.Redis, o, naming.PortRedis))
	}
	for o := int32(1); o <= c.Sentinels; o++ {
		closeAt(p.Address(c.Namespace, naming.Sentinel, o, naming.PortSentinel))
	}
}
