package etcd

import (
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

// connectionKey is a member's endpoint and the user that is logged in, "" for none.
type connectionKey struct{ endpoint, user string }

// drop closes a connection so that the next probe makes a new one. The old one may lead to a deleted pod, or
// wait before it reconnects.
func (p *Prober) drop(namespace string, ordinal int32, c *clientv3.Client) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, user := range []string{"", RootUser} {
		if key := (connectionKey{p.Endpoint(namespace, ordinal), user}); p.clients[key] == c {
			delete(p.clients, key)
			_ = c.Close()
		}
	}
}

// client returns the connection to one member that is logged in as root.
func (p *Prober) client(namespace string, ordinal int32) (*clientv3.Client, error) {
	return p.connection(namespace, ordinal, RootUser)
}

func (p *Prober) connection(namespace string, ordinal int32, user string) (*clientv3.Client, error) {
	endpoint := p.Endpoint(namespace, ordinal)
	key := connectionKey{endpoint, user}
	p.mu.Lock()
	access := p.access[namespace]
	c, ok := p.clients[key]
	p.mu.Unlock()
	if ok {
		return c, nil
	}
	// The login waits for the member, so the lock is not held: other members must not wait, too.
	c, err := newClient(endpoint, user, access)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if other, ok := p.clients[key]; ok {
		_ = c.Close()
		return other, nil
	}
	p.clients[key] = c
	return c, nil
}

// newClient logs the user in. It tries the passwords in turn.
func newClient(endpoint, user string, access Access) (c *clientv3.Client, err error) {
	passwords := access.Passwords
	if user == "" {
		passwords = []string{""}
	}
	if len(passwords) == 0 {
		return nil, fmt.Errorf("connect to etcd at %s: the password of %s is not known yet", endpoint, user)
	}
	for _, password := range passwords {
		c, err = clientv3.New(clientv3.Config{
			Endpoints: []string{endpoint},
			TLS:       access.TLS, Username: user, Password: password,
			DialTimeout: 2 * time.Second,
			Logger:      zap.NewNop(),
			DialOptions: []grpc.DialOption{Redial()},
		})
		if !errors.Is(rpctypes.Error(err), rpctypes.ErrAuthFailed) {
			break
		}
	}
	if err != nil {
		return nil, fmt.Errorf("connect to etcd at %s: %w", endpoint, err)
	}
	return c, nil
}

// Redial makes clients reconnect within seconds to a member that was away for minutes.
func Redial() grpc.DialOption {
	return grpc.WithConnectParams(grpc.ConnectParams{
		Backoff: backoff.Config{
			BaseDelay:  200 * time.Millisecond,
			Multiplier: 1.6,
			Jitter:     0.2,
			MaxDelay:   3 * time.Second,
		},
		MinConnectTimeout: 2 * time.Second,
	})
}

// Forget closes the connections to an environment's members and drops what is known of them.
func (p *Prober) Forget(namespace string, replicas int32) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.access, namespace)
	delete(p.secured, namespace)
	p.closeAll(namespace, replicas)
}

// Relogin closes every connection to the namespace's members, so that the next requests log in again. It is
// needed after a change of root's password.
func (p *Prober) Relogin(namespace string, replicas int32) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closeAll(namespace, replicas)
}

func (p *Prober) closeAll(namespace string, replicas int32) {
	for o := int32(1); o <= replicas; o++ {
		for _, user := range []string{"", RootUser} {
			key := connectionKey{p.Endpoint(namespace, o), user}
			if c, ok := p.clients[key]; ok {
				_ = c.Close()
				delete(p.clients, key)
			}
		}
	}
}
