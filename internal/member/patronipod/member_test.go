package patronipod

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/member/inpod"
)

// Special characters in a secret do not change the YAML around it.
func TestWriteSecrets_QuotesThem(t *testing.T) {
	m := &member{secrets: inpod.Secrets(t.TempDir()), run: t.TempDir() + "/run", config: "/etc/patroni"}
	secrets := map[string]string{
		"rotation.serial": "7", "ETCD_PATRONI_USER": "patroni-b",
		"PATRONI_RESTAPI_PASSWORD": `it's: {a} #b`, "ETCD_PATRONI_PASSWORD": `"\n $(id) ` + "`id`",
		"POSTGRES_PASSWORD":             "0123",
		"POSTGRES_REPLICATION_PASSWORD": "', x: y, '",
	}
	for key, value := range secrets {
		require.NoError(t, os.WriteFile(string(m.secrets)+"/"+key, []byte(value), 0o600))
	}
	for range 2 { // a container can start again with the same folder
		serial, err := m.prepare()
		require.NoError(t, err)
		require.Equal(t, "7", serial)
	}
	info, err := os.Stat(m.run + "/secrets.yml")
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	text, err := os.ReadFile(m.run + "/secrets.yml")
	require.NoError(t, err)
	login := func(user, key string) map[string]any {
		return map[string]any{"username": user, "password": secrets[key]}
	}
	var got map[string]any
	require.NoError(t, yaml.Unmarshal(text, &got))
	require.Equal(t, map[string]any{
		"tags":    map[string]any{"secrets": "7"},
		"restapi": map[string]any{"authentication": login("patroni", "PATRONI_RESTAPI_PASSWORD")},
		"etcd3":   login("patroni-b", "ETCD_PATRONI_PASSWORD"),
		"postgresql": map[string]any{"authentication": map[string]any{
			"superuser":   login("postgres", "POSTGRES_PASSWORD"),
			"replication": login("replicator", "POSTGRES_REPLICATION_PASSWORD"),
			"rewind":      login("rewind", "POSTGRES_REPLICATION_PASSWORD"),
		}},
	}, got)
}

// Lock files of a killed PostgreSQL have a process ID that another process of the next container can have. PostgreSQL
// would take that process for a postmaster and not start, and the leader would lose its lock.
func TestRemoveLocks(t *testing.T) {
	m := &member{data: t.TempDir(), sockets: t.TempDir()}
	for _, file := range []string{m.data + "/postmaster.pid", m.data + "/PG_VERSION", m.sockets + "/.s.PGSQL.5432.lock"} {
		require.NoError(t, os.WriteFile(file, nil, 0o600))
	}
	require.NoError(t, m.removeLocks())
	require.NoError(t, m.removeLocks())
	require.FileExists(t, m.data+"/PG_VERSION")
	require.NoFileExists(t, m.data+"/postmaster.pid")
	require.NoFileExists(t, m.sockets+"/.s.PGSQL.5432.lock")
}

// The container of a pod can run on after a forced deletion.
func TestLockVolume_WaitsForThePreviousContainer(t *testing.T) {
	m := &member{data: t.TempDir() + "/pgdata"}
	previous, err := m.lockVolume()
	require.NoError(t, err)
	ended := false
	time.AfterFunc(50*time.Millisecond, func() { ended = true; _ = previous.Close() })
	volume, err := m.lockVolume()
	require.NoError(t, err)
	require.True(t, ended)
	require.NoError(t, volume.Close())
}

func TestNext(t *testing.T) {
	start := time.Now()
	before := facts{now: start, certificates: start, serial: "1", postmaster: 7}
	for name, c := range map[string]struct {
		change func(before, now *facts)
		do     actions
	}{
		"nothing has changed": {func(*facts, *facts) {}, actions{}},
		"there is a certificate": {func(_, f *facts) {
			f.certificates = start.Add(1)
		}, actions{certificates: true, wake: true}},
		"there are secrets":      {func(_, f *facts) { f.serial = "2" }, actions{secrets: true, wake: true}},
		"secrets are unreadable": {func(_, f *facts) { f.serial = "" }, actions{}},
		"PostgreSQL has ended":   {func(_, f *facts) { f.postmaster = 0 }, actions{wake: true}},
		"PostgreSQL has started": {func(b, _ *facts) { b.postmaster = 0 }, actions{}},
		"PostgreSQL is starting": {func(b, f *facts) { b.postmaster, f.postmaster = 0, 0 }, actions{}},
		"PostgreSQL cannot start": {func(b, f *facts) {
			b.postmaster, f.postmaster, f.now = 0, 0, start.Add(wakeInterval)
		}, actions{wake: true}},
	} {
		earlier, now := before, before
		c.change(&earlier, &now)
		require.Equal(t, c.do, next(earlier, now, start), name)
	}
}

func TestLabelOf(t *testing.T) {
	for call, label := range map[[2]string]string{
		{"on_role_change", "primary"}: "primary", {"on_start", "master"}: "primary", {"on_stop", "primary"}: "replica",
		{"on_start", "replica"}: "replica", {"on_role_change", "standby_leader"}: "replica",
	} {
		require.Equal(t, label, labelOf(call[0], call[1]), call)
	}
}
