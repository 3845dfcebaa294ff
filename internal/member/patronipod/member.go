// Package patronipod starts Patroni in its pod, and is what Patroni calls.
package patronipod

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/member/patronipod/rest"
	"github.com/paws360/pawskind/internal/naming"
)

const (
	// ConfigDir has patroni.yml.
	ConfigDir = "/etc/patroni"
	// RunDir is the configuration folder of Patroni: a link to patroni.yml, and secrets.yml.
	RunDir    = "/tmp/patroni"
	socketDir = "/run/postgresql"
)

// member is a member of the cluster in its pod.
type member struct {
	pod     inpod.Pod
	names   inpod.Names
	secrets inpod.Secrets
	data    string // PGDATA
	config  string
	run     string
	sockets string
	tlsRoot string // has the folders of all certificates
	caFile  string
	etcd    string // URL
}

func newMember() *member {
	pod := inpod.Current()
	return &member{
		pod: pod, names: inpod.NewNames(pod), secrets: inpod.SecretsDir, data: os.Getenv("PGDATA"),
		config: ConfigDir, run: RunDir, sockets: socketDir,
		tlsRoot: os.Getenv("TLS_ROOT"), caFile: os.Getenv("CA_FILE"), etcd: os.Getenv("ETCD_URL"),
	}
}

// Start replaces this process by Patroni when etcd answers, and starts another that runs Watch. Patroni itself sleeps 5
// s after each failed attempt to reach etcd.
func Start(ctx context.Context) error {
	inpod.ForbidCoreDumps()
	m := newMember()
	volume, err := m.lockVolume()
	if err != nil {
		return err
	}
	serial, err := m.prepare()
	if err != nil {
		return err
	}
	m.awaitEtcd(ctx)
	if err := m.removeLocks(); err != nil {
		return err
	}
	if err := inpod.Background("patroni", "watch", serial); err != nil {
		return err
	}
	programs := "PATH=" + os.Getenv("PATH") + ":/usr/lib/postgresql/" + os.Getenv("PG_VERSION") + "/bin"
	return inpod.Exec("patroni", []string{m.run}, append(m.names.Environment(), programs), volume)
}

// lockVolume waits until no other container uses the volume. After a forced deletion of the pod, its container can run
// on for seconds. PostgreSQL does not see processes of other containers, so two servers would write to one volume.
func (m *member) lockVolume() (*os.File, error) {
	volume, err := inpod.Lock(filepath.Dir(m.data), 0)
	if errors.Is(err, inpod.ErrLocked) {
		fmt.Println("another container still has the volume: waiting for its end")
		volume, err = inpod.Lock(filepath.Dir(m.data), inpod.Forever)
	}
	return volume, err
}

// prepare writes Patroni's configuration folder and returns the serial of the secrets.
func (m *member) prepare() (string, error) {
	if err := os.MkdirAll(m.run, 0o755); err != nil {
		return "", err
	}
	link := m.run + "/patroni.yml"
	_ = os.Remove(link)
	if err := os.Symlink(m.config+"/patroni.yml", link); err != nil {
		return "", err
	}
	return m.writeSecrets()
}

// writeSecrets writes Patroni's settings from the secrets and returns their serial. It repeats that if they change
// meanwhile.
func (m *member) writeSecrets() (string, error) {
	for {
		serial := m.secrets.Get(naming.KeySerial)
		if serial == "" { // the secrets do not exist yet
			time.Sleep(100 * time.Millisecond)
			continue
		}
		file := m.run + "/secrets.yml"
		if err := os.WriteFile(file+".new", []byte(settings(m.secrets.Get)), 0o600); err != nil {
			return "", fmt.Errorf("write Patroni's secrets: %w", err)
		}
		if m.secrets.Get(naming.KeySerial) == serial {
			return serial, os.Rename(file+".new", file)
		}
	}
}

// settings returns the part of Patroni's settings that contains secrets. The tag shows the operator which secrets the
// member uses.
func settings(secret func(key string) string) string {
	text := func(key string) string { return "'" + strings.ReplaceAll(secret(key), "'", "''") + "'" }
	login := func(user, key string) string { return "{username: " + user + ", password: " + text(key) + "}\n" }
	return "tags: {secrets: " + text(naming.KeySerial) + "}\n" +
		"restapi: {authentication: {username: " + rest.User + ", password: " + text(naming.KeyPatroniPassword) + "}}\n" +
		"etcd3: " + login(text(naming.KeyEtcdPatroniUser), naming.KeyEtcdPatroniPassword) +
		"postgresql:\n  authentication:\n" +
		"    superuser: " + login("postgres", naming.KeyPostgresPassword) +
		"    replication: " + login("replicator", naming.KeyReplicationPassword) +
		"    rewind: " + login("rewind", naming.KeyReplicationPassword)
}

const (
	etcdAttempts = 300
	etcdInterval = 200 * time.Millisecond
)

// awaitEtcd waits until etcd answers. After a minute Patroni starts anyway, and says what is wrong.
func (m *member) awaitEtcd(ctx context.Context) {
	for range etcdAttempts {
		if m.etcdAnswers(ctx) {
			return
		}
		time.Sleep(etcdInterval)
	}
}

func (m *member) etcdAnswers(ctx context.Context) bool {
	roots, err := inpod.ReadRoots(m.caFile)
	if err != nil {
		return false
	}
	client := inpod.HTTPS(&tls.Config{RootCAs: roots}, 2*time.Second)
	defer client.CloseIdleConnections()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, m.etcd+"/health", nil)
	if err != nil {
		return false
	}
	response, err := client.Do(request)
	if err != nil {
		return false
	}
	_ = response.Body.Close()
	return response.StatusCode == http.StatusOK
}

// removeLocks removes lock files of a PostgreSQL that was killed. They have its process ID, which another process of
// this container can have now, and PostgreSQL would refuse to start. No PostgreSQL runs in this container yet.
func (m *member) removeLocks() error {
	locks, _ := filepath.Glob(m.sockets + "/.s.PGSQL.*.lock")
	for _, file := range append(locks, m.data+"/postmaster.pid") {
		if err := os.Remove(file); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}

// wake makes a member run its HA loop now. address is that of the host; if it is empty, it is resolved.
func (m *member) wake(ctx context.Context, host, address string) {
	roots, err := inpod.ReadRoots(m.caFile)
	if err != nil {
		return
	}
	if address == "" {
		address = m.names.Full(host)
	}
	client := inpod.HTTPS(&tls.Config{RootCAs: roots, ServerName: host}, 3*time.Second)
	defer client.CloseIdleConnections()
	_, _ = rest.Send(ctx, client, rest.Request{ // its HA loop runs soon anyway
		Method: http.MethodPatch, Body: rest.Wake(),
		URL: "https://" + net.JoinHostPort(address, strconv.Itoa(naming.PortPatroni)) + "/config",
		// During a rotation the member may know only the previous password.
		Passwords: m.secrets.Accepted(naming.KeyPatroniPassword),
	})
}
