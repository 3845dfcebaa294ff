package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// NFR-MAINT-002: dumps of all databases, which are checked, survive an interrupted restore, and are put back while the
// stack runs.
func TestBackup_IsRestoredIntoTheRunningStack(t *testing.T) {
	in(t, alone, "workday")
	write := func(statement string) {
		_, err := database(t).Exec(t.Context(), statement)
		require.NoError(t, err)
	}
	count := func(table string) (rows int) {
		require.NoError(t, database(t).QueryRow(t.Context(), "SELECT count(*) FROM "+table).Scan(&rows))
		return rows
	}
	write("CREATE TABLE notes AS SELECT generate_series(1, 1000) AS n")
	write("ALTER ROLE CURRENT_USER IN DATABASE paws360 SET work_mem = '7MB'")
	require.NoError(t, cache(t).Set(t.Context(), "note", "saved", 0).Err())
	ok(t, "etcdctl", "--", "put", "/app/note", "saved")
	out := ok(t, "backup", "saved", "--verify").stdout
	for _, line := range []string{
		"Backup created: .local/backups/saved/", "- postgres.dump (PostgreSQL pg_dump): ",
		"- etcd.snapshot (etcdctl snapshot save): 1 keys", "- redis.rdb (Redis BGSAVE): ", "all rows and keys are there",
	} {
		require.Contains(t, out, line)
	}

	write("DELETE FROM notes WHERE n > 10")
	write("CREATE TABLE later (n int)")
	require.NoError(t, cache(t).Set(t.Context(), "note", "changed", 0).Err())
	ok(t, "etcdctl", "--", "put", "/app/later", "x")
	require.Equal(t, 130, endAt(t, os.Interrupt, "Reading postgres.dump", "restore", "saved", "--yes"))
	require.Equal(t, 10, count("notes"), "an interrupted restore changes nothing")

	out = ok(t, "restore", ".local/backups/latest", "--yes").stdout
	require.Contains(t, out, "Restored from backup saved\n")
	require.Contains(t, out, "etcd: 1 keys restored\n")
	require.Equal(t, 1000, count("notes"))
	require.Equal(t, 1, count("pg_db_role_setting WHERE 'work_mem=7MB' = ANY(setconfig)"))
	value, err := cache(t).Get(t.Context(), "note").Result()
	require.NoError(t, err)
	require.Equal(t, "saved", value)
	require.Equal(t, "/app/note\nsaved\n", ok(t, "etcdctl", "--", "get", "--prefix", "/app/").stdout)
	require.NotEqual(t, 0, pawskind(t, "psql", "--", "-c", "SELECT * FROM later").code)

	// The dump of a database that pawskind does not run has other owners.
	dump := filepath.Join(home, "customers.sql")
	require.NoError(t, os.WriteFile(dump, []byte(strings.Join([]string{
		"CREATE TABLE public.customers (id integer);", "ALTER TABLE public.customers OWNER TO somebody;",
		"COPY public.customers (id) FROM stdin;", "1", "2", `\.`, "",
	}, "\n")), 0o600))
	require.Contains(t, ok(t, "restore", dump, "--yes").stdout, "PostgreSQL: 2 rows restored\n")
	write("INSERT INTO customers VALUES (3)")
	require.Equal(t, 3, count("customers"))

	ok(t, "restore", "saved", "--yes")
	write("DROP TABLE notes")
	write("ALTER ROLE CURRENT_USER IN DATABASE paws360 RESET work_mem")
	ok(t, "etcdctl", "--", "del", "/app/note")
	for line := range strings.Lines(ok(t, "snapshot", "list").stdout) {
		if name, _, _ := strings.Cut(line, " "); strings.HasPrefix(name, "before-restore-") {
			ok(t, "snapshot", "delete", name)
		}
	}
}

// A backup is read for minutes, while the apps go on writing.
func TestRestore_KeepsWhatIsWrittenMeanwhile(t *testing.T) {
	in(t, alone, "data")
	sql := func(statement string) string { return strings.TrimSpace(ok(t, "psql", "--", "-Atc", statement).stdout) }
	ok(t, "backup", "earlier")
	require.Zero(t, whenItPrints(t, "Reading redis.rdb", func(restore *os.Process) {
		require.NoError(t, restore.Signal(syscall.SIGSTOP))
		defer func() { require.NoError(t, restore.Signal(syscall.SIGCONT)) }()
		sql("CREATE TABLE meanwhile AS SELECT 1 AS n")
	}, "restore", "earlier", "--yes"))
	require.Empty(t, sql("SELECT to_regclass('meanwhile')"))
	ok(t, "snapshot", "undo", "--yes")
	require.Equal(t, "1", sql("SELECT n FROM meanwhile"))
	require.Empty(t, sql("SELECT datname FROM pg_database WHERE datname LIKE 'pawskind~%'"))
	sql("DROP TABLE meanwhile")
	ok(t, "snapshot", "delete", regexp.MustCompile(`before-restore\S+`).FindString(ok(t, "snapshot", "list").stdout))
}
