package compose

import (
	"reflect"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func textOf(notes []project.Note) string {
	var lines []string
	for _, note := range notes {
		lines = append(lines, note.Text)
	}
	return strings.Join(lines, "\n")
}

// withDatabase reads a project whose service db has these lines.
func withDatabase(t *testing.T, lines string, files map[string]string) project.Stack {
	t.Helper()
	all := map[string]string{
		"compose.yaml": "services:\n  web: {image: web, ports: ['80:80'], volumes: ['run:/run/db']}\n  db:\n    " +
			strings.ReplaceAll(lines, "\n", "\n    ") + "\nvolumes: {run: {}}\n",
		"extra.txt": "x",
	}
	for name, content := range files {
		all[name] = content
	}
	_, stack := appsOf(t, all)
	return stack
}

func TestRemainder_NamesWhatNoRuleKnows(t *testing.T) {
	for _, image := range []string{"postgres:17", "redis:7"} {
		require.Empty(t, withDatabase(t, "image: "+image, nil).Notes)
		for lines, want := range map[string]string{
			"environment: {BRAND_NEW: 1}":                   "the variables BRAND_NEW",
			"volumes: ['./extra.txt:/opt/new.txt']":         "the files at /opt/new.txt",
			"extra_hosts: ['other:10.0.0.1']":               "the key extra_hosts",
			"post_start: [{command: echo}]":                 "the key post_start",
			"mem_limit: 1g":                                 "The limits of db do not apply",
			"environment: {A: 1}\nvolumes: ['./x:/opt/x']":  "the files at /opt/x",
			"deploy: {resources: {limits: {memory: 100m}}}": "The limits of db do not apply",
		} {
			require.Contains(t, textOf(withDatabase(t, "image: "+image+"\n"+lines, nil).Notes), want, image)
		}
		built := withDatabase(t, "build: .", map[string]string{"Dockerfile": "FROM " + image + "\nENTRYPOINT [\"./brand-new\"]\n"})
		require.Contains(t, textOf(built.Notes), "ENTRYPOINT ./brand-new")
	}
	file := withDatabase(t, "image: redis:7\ncommand: redis-server /r.conf\nvolumes: ['./r.conf:/r.conf']",
		map[string]string{"r.conf": "# maxclients 1\nbrand-new yes\nappendonly yes\ntimeout 0\n"})
	require.Contains(t, textOf(file.Notes), "are not applied: brand-new. ")
}

func TestRemainder_KnowsOnlyKeysThatExist(t *testing.T) {
	var keys []string
	eachField(reflect.ValueOf(types.ServiceConfig{}), func(key string, _ reflect.Value) { keys = append(keys, key) })
	for _, words := range databaseKeys {
		require.Subset(t, keys, strings.Fields(words))
	}
}

func TestDatabase_KeepsItsImageForWhatChangesBehaviour(t *testing.T) {
	for lines, want := range map[string]string{
		"environment: {POSTGRES_INITDB_ARGS: --encoding=LATIN1}": "it is created with --encoding=LATIN1",
		"volumes: ['run:/var/run/postgresql']":                   "web mounts the folder of its socket",
	} {
		stack := withDatabase(t, "image: postgres:17\n"+lines, nil)
		require.Nil(t, stack.Postgres)
		require.Contains(t, textOf(stack.Notes), want)
	}
	usual := "image: postgres:17\nenvironment: {POSTGRES_INITDB_ARGS: '-E UTF8 --data-checksums'}"
	require.NotNil(t, withDatabase(t, usual, nil).Postgres)
}

func TestDatabase_TakesSettingsFromVariables(t *testing.T) {
	stack := withDatabase(t, "image: postgres:17\nenvironment: {TZ: Europe/Berlin}", nil)
	require.Equal(t, map[string]string{"timezone": "Europe/Berlin"}, stack.Postgres.Parameters)

	stack = withDatabase(t, "image: bitnami/postgresql:17\nenvironment: {POSTGRESQL_MAX_CONNECTIONS: 300, "+
		"POSTGRESQL_EXTRA_FLAGS: -c work_mem=8MB, POSTGRESQL_PASSWORD: p}", nil)
	require.Equal(t, map[string]string{"max_connections": "300", "work_mem": "8MB"}, stack.Postgres.Parameters)
	require.Empty(t, stack.Notes)
}

func TestNotes_NameInnerKeysWithoutEffect(t *testing.T) {
	for lines, want := range map[string]string{
		"build: {context: ., network: host}":                       "build.network of web has no effect",
		"restart: allways":                                         "restart of web must be one of",
		"security_opt: ['seccomp:unconfined']":                     "without the option seccomp:unconfined",
		"environment: {SELF: 'http://host.docker.internal:8080/'}": "Use web:80",
	} {
		require.Contains(t, notesOf(t, "services:\n  web:\n    image: web\n    ports: ['8080:80']\n    "+lines), want)
	}
}
