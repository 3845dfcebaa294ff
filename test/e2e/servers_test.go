package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/built"
)

// servers is a project with only a PostgreSQL and a Redis, in a cluster of its own.
type servers struct {
	t      *testing.T
	folder string
}

func newServers(t *testing.T) servers {
	t.Helper()
	s := servers{t, filepath.Join(home, "servers")}
	require.NoError(t, os.MkdirAll(s.folder, 0o755))
	s.write("pawskind.yaml", "name: pawskind-e2e-servers\ncompose: compose.yaml\nports: auto\n")
	return s
}

func (s servers) remove() {
	if s.t.Failed() {
		s.t.Log(s.try("status").all(), s.try("logs", "--tail", "30").all())
	}
	s.run("reset", "--confirm", "yes-delete-all-data")
	require.NoError(s.t, os.RemoveAll(s.folder))
}

func (s servers) write(name, text string) {
	s.t.Helper()
	require.NoError(s.t, os.WriteFile(filepath.Join(s.folder, name), []byte(text), 0o644))
}

// name writes a Compose file with these keys for the two servers.
func (s servers) name(postgres, redis string) {
	s.t.Helper()
	s.write("compose.yaml", fmt.Sprintf("services:\n"+
		"  db: {%s, environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: a}}\n"+
		"  cache: {%s}\n", postgres, redis))
}

func (s servers) try(args ...string) result {
	s.t.Helper()
	return command(s.t, s.folder, nil, filepath.Join(checkout, "bin/pawskind"), append([]string{"--yes"}, args...)...)
}

func (s servers) run(args ...string) result {
	s.t.Helper()
	r := s.try(args...)
	require.Zero(s.t, r.code, r.all())
	return r
}

func (s servers) sql(statement string) string {
	s.t.Helper()
	return strings.TrimSpace(s.run("psql", "--", "-Atqc", statement).stdout)
}

func (s servers) redis(words ...string) string {
	s.t.Helper()
	return strings.TrimSpace(s.run(append([]string{"redis-cli", "--"}, words...)...).stdout)
}

// follow runs the command that a note advises, after which the note is gone.
func (s servers) follow(note, command string) {
	s.t.Helper()
	require.Regexp(s.t, note+".*pawskind "+command+`\n`, s.run("up", "--dry-run").all())
	s.run(strings.Fields(command)...)
	require.NotRegexp(s.t, note, s.run("up", "--dry-run").all())
}

// goesBack checks that a snapshot and a backup bring back the table orders and the key order.
func (s servers) goesBack(name string) {
	s.t.Helper()
	const count = "SELECT count(*) FROM orders"
	rows := s.sql(count)
	s.redis("set", "order", name)
	s.run("snapshot", "save", name)
	s.run("backup", "--verify")
	for _, restore := range [][]string{{"restore"}, {"snapshot", "restore", name}} {
		s.sql("DELETE FROM orders")
		s.redis("set", "order", "later")
		s.run(restore...)
		require.Equal(s.t, rows, s.sql(count), restore)
		require.Equal(s.t, name, s.redis("get", "order"), restore)
	}
}

// version is a pair of servers, as a Compose file names them and as status shows them.
type version struct {
	postgres, redis, shown string
	// keeps is set if Redis can read the keys of the one before.
	keeps bool
}

var versions = []version{
	{"14", "redis:7.0", "Redis 7.0.", false},
	{"15", "redis:7.2", "Redis 7.2.", true},
	{"16", "valkey/valkey:8", "Valkey 8.", true},
	{"17", "valkey/valkey:9", "Valkey 9.", true},
	{"18", "redis:8", "Redis 8.", false},
}

// throughVersions takes the same data through all versions, with the advised commands, and calls do at each.
func throughVersions(t *testing.T, do func(servers, version)) {
	t.Helper()
	s := newServers(t)
	defer s.remove()
	for i, v := range versions {
		s.name("image: pgvector/pgvector:pg"+v.postgres, "image: "+v.redis)
		if i == 0 {
			s.run("up")
			s.sql("CREATE EXTENSION vector; CREATE TABLE orders AS SELECT '[0,3]'::vector AS place")
		} else {
			s.redis("set", "kept", "yes")
			s.follow("db is PostgreSQL "+versions[i-1].postgres+", not "+v.postgres, "upgrade postgres "+v.postgres)
			s.run("upgrade", "redis")
			require.Equal(t, v.keeps, s.redis("get", "kept") == "yes", v.redis)
		}
		status := s.run("status").stdout
		require.Equal(t, 3, strings.Count(status, "PostgreSQL "+v.postgres+"."), status)
		require.Equal(t, 3, strings.Count(status, v.shown), status)
		require.Equal(t, "5", s.sql("SELECT place <-> '[4,0]' FROM orders"))
		do(s, v)
	}
}

// A drill fails if an acknowledged write is lost.
func TestVersions_LoseNoWriteInAFailover(t *testing.T) {
	in(t, apart, "versions-1")
	throughVersions(t, func(s servers, _ version) {
		for _, scenario := range []string{"leader-kill", "switchover", "redis-kill"} {
			s.run("drill", scenario)
		}
	})
}

func TestVersions_HaveSnapshotsAndBackups(t *testing.T) {
	in(t, apart, "versions-2")
	throughVersions(t, func(s servers, v version) { s.goesBack("of-" + v.postgres) })
}

// The images have BusyBox in place of GNU's tools, and no package manager. Valkey has no Bash, and a module.
func TestOwnImages_RunAsOnAlpine(t *testing.T) {
	in(t, apart, "own-servers")
	s := newServers(t)
	defer s.remove()
	s.write("db.Dockerfile",
		"FROM "+built.Official(t, built.BusyBoxPostgres)+"\nCOPY seed.sql /docker-entrypoint-initdb.d/\n")
	s.write("seed.sql", "CREATE TABLE orders AS SELECT 1 AS n;\n")
	s.name("build: {dockerfile: db.Dockerfile}, volumes: [/var/lib/postgresql/data]",
		"image: "+built.Official(t, built.ValkeyWithModule)+", command: valkey-server")
	require.NotContains(t, s.run("up").all(), "WARNING: db")
	require.Equal(t, "1", s.sql("SELECT n FROM orders"))
	s.run("drill", "leader-kill")
	s.run("drill", "redis-kill")
	require.Equal(t, "hello", s.redis("greeting.get"))
	s.goesBack("alpine")
}

// Data of pawskind's packages stays there until the user moves it. Then it has the extensions of the project's image,
// also in backups.
func TestOwnImages_GetTheDataOnlyByAnUpgrade(t *testing.T) {
	in(t, apart, "own-servers")
	s := newServers(t)
	defer s.remove()
	s.write("pawskind.yaml", "name: pawskind-e2e-servers\nports: auto\n")
	s.run("up")

	s.write("pawskind.yaml", "name: pawskind-e2e-servers\ncompose: compose.yaml\nports: auto\n")
	s.write("Dockerfile", "FROM "+built.Official(t, built.ExtendedPostgres)+"\n")
	const compose = "services:\n  db:\n    build: .\n    volumes: [/var/lib/postgresql/data]\n" +
		"    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: a}\n"
	s.write("compose.yaml", compose)
	s.run("up")
	require.Empty(t, s.sql("SELECT name FROM pg_available_extensions WHERE name = 'hll'"))
	require.Contains(t, s.run("up", "--dry-run").all(), "db lacks")
	s.write("compose.yaml", compose+"    command: -c shared_preload_libraries=pg_cron -c cron.database_name=shop\n")
	require.Regexp(t, "loads the library pg_cron.*pawskind upgrade postgres --image", s.try("up").all())
	s.follow("db lacks", "upgrade postgres --image")
	s.sql("CREATE EXTENSION hll; CREATE EXTENSION pg_cron; CREATE TABLE orders AS SELECT hll_empty() AS seen")
	s.sql("SELECT cron.schedule('nightly', '0 3 * * *', 'SELECT 1')")
	s.goesBack("extended")
	require.Equal(t, "nightly", s.sql("SELECT jobname FROM cron.job"))
}
