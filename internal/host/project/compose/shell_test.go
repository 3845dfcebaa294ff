package compose

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRead_ThePasswordThatRedisGets(t *testing.T) {
	for command, want := range map[string]string{
		`sh -c 'redis-server --requirepass "$${PW:?}"'`:                   "a b",
		`sh -c 'redis-server --requirepass $${UNSET:-other}'`:             "other",
		`[sh, -c, "redis-server --requirepass '$$PW'"]`:                   "$PW",
		`bash -ec 'redis-server --requirepass "$$(cat /run/secrets/pw)"'`: "from-file",
		`redis-server --requirepass 'a$$b'`:                               "a$b",
		`[redis-server, "--requirepass secret"]`:                          "secret",
		`sh -c 'redis-server --requirepass "$$(vault read x)"'`:           "",
	} {
		root := write(t, map[string]string{"pw": "from-file\n", "compose.yaml": "services:\n  cache:\n    image: redis\n" +
			"    environment: {PW: a b}\n    secrets: [pw]\n    command: " + command + "\nsecrets: {pw: {file: pw}}"})
		stack, err := Read(t.Context(), root, "compose.yaml", Databases{})
		require.NoError(t, err)
		require.Equal(t, want, stack.Redis.Password, command)
		require.Equal(t, want == "", strings.Contains(textOf(stack.Notes), "password"), "%s: %v", command, stack.Notes)
	}
}

func TestRead_InitScriptsAsInTheOfficialImage(t *testing.T) {
	root := write(t, map[string]string{"init/Seed.sql": "", "init/create.sql": "", "init/._create.sql": "",
		"compose.yaml": `
services:
  db:
    image: postgres
    volumes: [./init:/docker-entrypoint-initdb.d]
    configs: [{source: inline, target: /docker-entrypoint-initdb.d/more.sql}]
configs: {inline: {content: "CREATE TABLE t ();"}}`})
	stack, err := Read(t.Context(), root, "compose.yaml", Databases{})
	require.NoError(t, err)
	var names []string
	for _, script := range stack.Postgres.InitScripts {
		names = append(names, filepath.Base(script))
	}
	require.Equal(t, []string{"create.sql", "more.sql", "Seed.sql"}, names)
	require.Equal(t, "CREATE TABLE t ();", string(stack.Postgres.InlineScripts[initFolder+"/more.sql"]))
}

func TestRead_AMountCoversTheInitScriptsOfTheImage(t *testing.T) {
	root := write(t, map[string]string{
		"init.sql": "", "Dockerfile": "FROM postgres\nCOPY init.sql /docker-entrypoint-initdb.d/\n",
		"compose.yaml": "services: {db: {build: ., volumes: ['.:/docker-entrypoint-initdb.d']}}",
	})
	stack, err := Read(t.Context(), root, "compose.yaml", Databases{})
	require.NoError(t, err)
	require.Len(t, stack.Postgres.InitScripts, 1)
}
