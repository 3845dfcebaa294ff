package redispod

import (
	"context"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/member/redispod/replication"
	"github.com/paws360/pawskind/internal/naming"
)

// settle enables writes when it is certain which server is the master. See replication.Returning.
func (m *member) settle(ctx context.Context, minReplicas int) {
	local := m.server(loopback)
	role := naming.RoleMaster
	var explain sync.Once
	for start := time.Now(); ; time.Sleep(200 * time.Millisecond) {
		status, err := replication.FetchStatus(ctx, local)
		if err != nil {
			continue // the server is loading its data
		}
		if status.Role != "master" {
			role = naming.RoleReplica
			break
		}
		facts := replication.Returning{
			Host: m.pod.Host(), Views: m.views(ctx), Sentinels: m.Sentinels, DownAfter: m.downAfter(), Waited: time.Since(start),
		}
		verdict := facts.Judge()
		if verdict == replication.Accept {
			break
		}
		if verdict == replication.AcceptUnlessReplaced {
			err := m.labels.CheckUnrivalled(ctx, roleLabel(m.pod.Host(), naming.RoleMaster))
			if err == nil {
				break
			}
			explain.Do(func() { m.logf("waits, because no majority of the Sentinels answers: %v", err) })
		}
		if verdict == replication.Follow && m.follow(ctx, facts.Views.Master()) {
			role = naming.RoleReplica
			break
		}
	}
	m.insist(ctx, "config", "set", "min-replicas-to-write", strconv.Itoa(minReplicas))
	m.logf("settled as %s", role)
	m.label(ctx, m.pod.Host(), role)
}

func (m *member) follow(ctx context.Context, master string) bool {
	m.logf("the Sentinels have made %s the master: following it", master)
	_, err := m.server(loopback).Do(ctx, "replicaof", master, strconv.Itoa(naming.PortRedis))
	return err == nil
}

// insist sends a command to this pod's server until it succeeds.
func (m *member) insist(ctx context.Context, command ...string) {
	for {
		if _, err := m.server(loopback).Do(ctx, command...); err == nil {
			return
		}
		time.Sleep(100 * time.Millisecond)
	}
}

const certificateInterval = 5 * time.Second

// renewCertificates makes the server read new certificates and CA certificates. If it cannot use them, it keeps the old
// ones, and this is repeated. read is the time of the certificate that it started with.
func (m *member) renewCertificates(ctx context.Context, read time.Time) {
	for {
		time.Sleep(certificateInterval)
		found := m.certificateTime()
		if found.Equal(read) {
			continue
		}
		if _, err := m.server(loopback).Do(ctx, "config", "set", "tls-cert-file", m.tls+"/tls.crt",
			"tls-key-file", m.tls+"/tls.key", "tls-ca-cert-file", m.tls+"/ca.crt"); err == nil {
			read = found
			m.logf("new certificates are in use")
		}
	}
}

func (m *member) certificateTime() time.Time {
	info, err := os.Stat(m.tls + "/tls.crt")
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}
