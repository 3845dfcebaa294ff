package redispod

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/member/redispod/conf"
	"github.com/paws360/pawskind/internal/member/redispod/replication"
	"github.com/paws360/pawskind/internal/naming"
)

// noWrites is a number of replicas that no master has, so it refuses writes.
const noWrites = 1000000

// StartServer runs the Redis server in the right role until it ends, and returns its exit status.
func StartServer(ctx context.Context) (int, error) {
	m, err := newMember()
	if err != nil {
		return 0, err
	}
	lock, err := m.lock()
	if err != nil {
		return 0, err
	}
	m.awaitName(ctx)
	minReplicas, err := strconv.Atoi(os.Getenv("MIN_REPLICAS_TO_WRITE"))
	if err != nil {
		return 0, fmt.Errorf("read MIN_REPLICAS_TO_WRITE: %w", err)
	}
	start := m.findRole(ctx)
	role := start.Role()
	if err := m.configure(role, minReplicas); err != nil {
		return 0, fmt.Errorf("write the configuration of Redis: %w", err)
	}
	certificate := m.certificateTime()
	return m.serve(lock, func() {
		switch {
		case role.Unconfirmed:
			m.settle(ctx, minReplicas)
		case role.Master == start.Host:
			m.label(ctx, start.Host, naming.RoleMaster)
		default:
			m.label(ctx, start.Host, naming.RoleReplica)
		}
		m.disconnect()
		inpod.TrimMemory()
		if m.tls != "" {
			m.renewCertificates(ctx, certificate)
		}
	})
}

func (m *member) configFile() string { return m.data + "/redis.conf" }

// unfinishedCopy is the file to which Redis appends new commands until it has stored the data that it copied from its
// master. If the server ends before that, it starts with the files from before the copy.
func (m *member) unfinishedCopy() string { return m.data + "/appendonlydir/temp-appendonly.aof.incr" }

// findRole collects the facts from which the server finds its role.
func (m *member) findRole(ctx context.Context) replication.Start {
	start := replication.Start{Host: m.pod.Host(), First: m.firstMember()}
	if file, _ := os.ReadFile(m.configFile()); len(file) > 0 {
		start.Previous = conf.Master(string(file))
		if start.Previous == "" {
			start.Previous = start.Host
		}
	}
	_, err := os.Stat(m.unfinishedCopy())
	start.Outdated = err == nil
	if start.Outdated {
		m.logf("the files are older than the last run: a Sentinel has to say which server has the data")
	}
	start.Views = m.views(ctx)
	for deadline := time.Now().Add(3 * time.Second); start.AskAgain() && (start.Outdated || time.Now().Before(deadline)); {
		time.Sleep(300 * time.Millisecond)
		start.Views = m.views(ctx)
	}
	if start.LostData() {
		m.logf("the volume is new or outdated, but there are replicas: waiting for one to become the master")
		m.awaitSuccessor(ctx, &start)
	}
	_ = os.Remove(m.unfinishedCopy())
	return start
}

// awaitSuccessor makes the Sentinels promote a replica. It gives up after ten seconds if no replica has data.
func (m *member) awaitSuccessor(ctx context.Context, start *replication.Start) {
	for began := time.Now(); start.Views.Master() == start.Host; start.Views = m.views(ctx) {
		if time.Since(began) >= 10*time.Second && !m.peersHoldData(ctx) {
			return
		}
		for _, sentinel := range m.sentinels(ctx) {
			if _, err := replication.AskSentinel(ctx, sentinel, "failover"); err == nil {
				break
			}
		}
		time.Sleep(time.Second)
	}
}

func (m *member) peersHoldData(ctx context.Context) bool {
	for _, address := range m.names.Peers(ctx, naming.Redis) {
		if answer, err := m.server(address).Do(ctx, "info", "keyspace", "persistence"); err == nil && holdsData(answer) {
			return true
		}
	}
	return false
}

// holdsData reports whether the answer to INFO shows keys in any database, or data that is being loaded.
func holdsData(info any) bool {
	text, _ := info.(string)
	return strings.Contains(text, ":keys=") || strings.Contains(text, "\nloading:1")
}

func (m *member) configure(role replication.Role, minReplicas int) error {
	server := conf.Server{
		TLS: m.tls, Data: m.data, Host: m.pod.Host(), MinReplicas: minReplicas, MaxMemory: os.Getenv("MAXMEMORY"),
		Password: m.secrets.Get(naming.KeyRedisReplication), Users: m.users(naming.Redis), Parameters: m.Parameters,
		Modules: m.image.Modules,
	}
	switch {
	case role.Master != server.Host:
		m.logf("starts as a replica of %s", role.Master)
		server.Master = role.Master
	case role.Unconfirmed:
		m.logf("starts as the master, without writes until the Sentinels agree")
		server.MinReplicas = noWrites
	default:
		m.logf("starts as the first master")
	}
	return writeFile(m.configFile(), server.File())
}
