package initdb

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/test/built"
)

// runInImage runs scripts in PostgreSQL's image, after a command in their folder. It returns their order.
func runInImage(t *testing.T, scripts map[string]string, before string) (order, settings []string, err error) {
	t.Helper()
	e, ref := built.Image(t, images.Postgres(images.DefaultPostgres, false))
	s := Scripts{database: project.Database{User: "postgres", Name: "shop", InlineScripts: map[string][]byte{}}}
	for name, content := range scripts {
		s.database.InlineScripts[patroni.InitFolder+"/"+name] = []byte(content)
	}
	var archive bytes.Buffer
	require.NoError(t, s.archive(&archive))
	p := &steps{show: func(script string) { order = append(order, script) }}
	err = e.Stream(t.Context(), &archive, p, "run", "--rm", "-i", "--network=none", "--user=0",
		"--env=PGDATA=/tmp/data", ref, "bash", "-ec", strings.Join([]string{
			"tar -xf - -C /", "cd " + patroni.InitFolder, before, "install -d -o postgres /run/postgresql",
			"setpriv --reuid=postgres --clear-groups sh -ec 'initdb -N -A trust; pg_ctl -l /tmp/log start; createdb shop'",
			"bash " + runFile + " en_US.UTF-8 " + patroni.InitFolder + "/*",
		}, "\n"))
	return order, p.settings, p.failure(err)
}

func TestRun_AsInTheOfficialImage(t *testing.T) {
	t.Parallel()
	order, settings, err := runInImage(t, map[string]string{
		"a.sh": "export TABLE=t", "create.sh": `docker_process_sql -c "CREATE TABLE $TABLE (n int)"`,
		"Seed.sql": "INSERT INTO t VALUES (1)", "t.sql": "INSERT INTO t VALUES (2); ALTER SYSTEM SET wal_level = logical",
		"z.sh": `[ "$(psql -Atc 'SELECT current_database()')" = postgres ]
			[ "$(psql -d shop -Atc 'SELECT sum(n) FROM t')" = 3 ]`,
	}, "xz Seed.sql; zstd -q --rm t.sql")
	require.NoError(t, err)
	require.Equal(t, []string{"a.sh", "create.sh", "Seed.sql.xz", "t.sql.zst", "z.sh"}, order)
	require.Equal(t, []string{"wal_level"}, settings)
}

func TestRun_SaysWhichScriptDidNotRun(t *testing.T) {
	t.Parallel()
	_, _, err := runInImage(t, map[string]string{"a.sql": "SELECT 1"}, "gzip -n a.sql; truncate -s -4 a.sql.gz")
	require.ErrorContains(t, err, "the script a.sql.gz failed")
	require.ErrorContains(t, (&steps{current: "a.sh"}).failure(nil), "a.sh has ended the shell")
}
