// Package redispod starts and stops the servers and Sentinels of Redis in their pods.
package redispod

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/member/redispod/conf"
	"github.com/paws360/pawskind/internal/member/redispod/replication"
	"github.com/paws360/pawskind/internal/member/redispod/resp"
	"github.com/paws360/pawskind/internal/member/serverimage"
	"github.com/paws360/pawskind/internal/naming"
)

const (
	// SettingsDir is the folder of the file SettingsFile in a pod.
	SettingsDir = "/etc/pawskind/redis"
	// SettingsFile has Settings as JSON.
	SettingsFile = "settings.json"
	// MasterNameVariable has the name under which a Sentinel watches the master, if that is not the usual one.
	MasterNameVariable = "MASTER_NAME"

	dataDir       = "/data"
	answerTimeout = time.Second
)

// Settings are what the operator passes to all members. A change of them replaces no pod: running Sentinels get them
// from the operator.
type Settings struct {
	Quorum, DownAfterMilliseconds, Sentinels int
	// Parameters are lines of redis.conf.
	Parameters string
	// Users are the users of each component.
	Users map[string][]conf.User
}

// member is a server or a Sentinel in its pod.
type member struct {
	Settings
	pod     inpod.Pod
	names   inpod.Names
	secrets inpod.Secrets
	labels  inpod.Kubernetes
	image   serverimage.Facts
	data    string
	tls     string // the folder of the certificate; empty without TLS

	mu      sync.Mutex
	clients map[string]*resp.Client
}

func newMember() (*member, error) {
	inpod.ForbidCoreDumps()
	pod := inpod.Current()
	m := &member{
		pod: pod, names: inpod.NewNames(pod), secrets: inpod.SecretsDir, labels: inpod.NewKubernetes(pod),
		image: serverimage.Own(), data: dataDir, tls: os.Getenv("TLS_DIR"), clients: map[string]*resp.Client{},
	}
	content, err := os.ReadFile(filepath.Join(SettingsDir, SettingsFile))
	if err == nil {
		err = json.Unmarshal(content, &m.Settings)
	}
	if err != nil {
		return nil, fmt.Errorf("read the settings of Redis: %w", err)
	}
	return m, nil
}

func (m *member) logf(format string, args ...any) { fmt.Printf(m.pod.Name+": "+format+"\n", args...) }

func (m *member) downAfter() time.Duration {
	return time.Duration(m.DownAfterMilliseconds) * time.Millisecond
}

const loopback = "127.0.0.1"

// server returns the client of a Redis server, sentinel that of a Sentinel. Each keeps its connection.
func (m *member) server(host string) replication.Client   { return m.client(naming.Redis, host) }
func (m *member) sentinel(host string) replication.Client { return m.client(naming.Sentinel, host) }

func (m *member) client(component, host string) *resp.Client {
	address := m.address(component, host)
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.clients[address] == nil {
		m.clients[address] = m.connection(component, host, "operator", naming.KeyRedisOperator)
	}
	return m.clients[address]
}

// disconnect closes the kept connections.
func (m *member) disconnect() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, client := range m.clients {
		client.Close()
	}
}

// connection returns a new client that logs in as a user, whose password has this key.
func (m *member) connection(component, host, user, key string) *resp.Client {
	return resp.NewClient(resp.Server{
		Address: m.address(component, host), User: user, Timeout: answerTimeout, TLS: m.trust(component, host),
		Passwords: func() []string { return m.secrets.Logins(key) },
	})
}

func (m *member) address(component, host string) string {
	port := naming.PortRedis
	if component == naming.Sentinel {
		port = naming.PortSentinel
	}
	return net.JoinHostPort(m.names.Full(host), strconv.Itoa(port))
}

// trust returns the TLS settings of a connection, or nil without TLS.
func (m *member) trust(component, host string) *tls.Config {
	switch {
	case m.tls == "":
		return nil
	case host == loopback:
		// Local, so there is no certificate to verify. The server may not know a new CA certificate yet.
		return &tls.Config{InsecureSkipVerify: true} //nolint:gosec // See above.
	}
	roots, err := inpod.ReadRoots(m.tls + "/ca.crt")
	if err != nil {
		m.logf("%v", err) // without certificates, no server is trusted
	}
	return &tls.Config{RootCAs: roots, ServerName: component + "." + m.pod.Namespace + ".svc"}
}

// sentinels returns the Sentinels that exist now, except this pod.
func (m *member) sentinels(ctx context.Context) []replication.Client {
	var list []replication.Client
	for _, address := range m.names.Peers(ctx, naming.Sentinel) {
		list = append(list, m.sentinel(address))
	}
	return list
}

func (m *member) views(ctx context.Context) replication.Views {
	return replication.FetchViews(ctx, m.sentinels(ctx))
}

// label sets the role label of a pod. It gives up soon, because a late attempt would write an outdated role.
func (m *member) label(ctx context.Context, host, role string) {
	if err := m.labels.Set(ctx, roleLabel(host, role), 20*time.Second); err != nil {
		m.logf("%v", err)
	}
}

func roleLabel(host, role string) inpod.Label {
	pod, _, _ := strings.Cut(host, ".")
	return inpod.Label{Component: naming.Redis, Pod: pod, Role: role, Leading: naming.RoleMaster}
}

// firstMember is the master if no member knows one.
func (m *member) firstMember() string { return naming.MemberHost(m.pod.Namespace, naming.Redis, 1) }

// lock waits until the previous pod of this name has ended: it may still use the volume.
func (m *member) lock() (*os.File, error) {
	file, err := inpod.Lock(m.data+"/.lock", time.Minute)
	if err != nil {
		return nil, fmt.Errorf("another process of %s still uses the volume: %w", m.pod.Name, err)
	}
	return file, nil
}

func (m *member) awaitName(ctx context.Context) {
	if !m.names.Await(ctx) {
		m.logf("%s does not resolve to %s: starting anyway", m.pod.Host(), m.pod.IP)
	}
}

// users returns the lines of the configuration for a component's users.
func (m *member) users(component string) string {
	is70 := m.image.Product == serverimage.Redis && m.image.Major() == 7 && m.image.Minor() == 0
	return conf.Users(conf.Adapted(m.Users[component], is70, m.image.Commands), m.secrets.Valid)
}

// writeFile replaces a file that contains passwords.
func writeFile(path, text string) error {
	if err := os.WriteFile(path+".new", []byte(text), 0o600); err != nil {
		return err
	}
	return os.Rename(path+".new", path)
}
