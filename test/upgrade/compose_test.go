package upgrade

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// updateCompose lets a release start a Compose project and save its data. The present program continues the cluster
// without a question, and opens what was saved.
func updateCompose(t *testing.T, commit, release, program string) {
	folder := filepath.Join(t.TempDir(), "shop")
	require.NoError(t, os.CopyFS(folder, os.DirFS("testdata/shop")))
	with := func(program string) func(args ...string) string {
		return func(args ...string) string {
			t.Helper()
			return run(t, folder, program, append([]string{"--name=" + cluster}, args...)...)
		}
	}
	old, now := with(release), with(program)
	t.Cleanup(func() { now("reset", "--confirm", "yes-delete-all-data") })
	old("up", "--yes")
	sql := func(statement string) string {
		return kubectl(t, folder, "exec", "service/patroni-leader", "--container=postgres", "--",
			"psql", "-h", "/run/postgresql", "-U", "postgres", "-qAtd", "shop", "-c", statement)
	}
	sql("CREATE TABLE orders AS SELECT generate_series(1, 3) AS id")
	sql("CREATE ROLE readers; GRANT SELECT ON orders TO readers")
	old("snapshot", "save", "snap")
	saved := []string{"snap"}
	if commit != "b9cb039" { // it has no backups
		old("backup", "dumped")
		saved = append(saved, "dumped")
	}
	sql("INSERT INTO orders VALUES (4)")

	now("up")
	require.Equal(t, "4\n", sql("SELECT count(*) FROM orders"))
	for _, name := range saved {
		sql("DROP TABLE orders")
		now("restore", name, "--yes")
		const query = "SELECT count(*), has_table_privilege('readers', 'orders', 'SELECT') FROM orders"
		require.Equal(t, "3|t\n", sql(query), name)
	}
	require.Contains(t, now("backup", "--verify"), "all rows and keys are there")
}
