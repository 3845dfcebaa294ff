package compose

import (
	"reflect"
	"slices"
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
			"entrypoint: [/start.sh]":                       "these programs of its entrypoint: /start.sh",
			"volumes: ['run:/docker-entrypoint-initdb.d']":  "the files at /docker-entrypoint-initdb.d",
			"mem_limit: 1g":                                 "The limits of db do not apply",
			"environment: {A: 1}\nvolumes: ['./x:/opt/x']":  "the files at /opt/x",
			"deploy: {resources: {limits: {memory: 100m}}}": "The limits of db do not apply",
		} {
			require.Contains(t, textOf(withDatabase(t, "image: "+image+"\n"+lines, nil).Notes), want, image)
		}
		built := withDatabase(t, "build: .",
			map[string]string{"Dockerfile": "FROM " + image + "\nENTRYPOINT [\"./brand-new\"]\n"})
		require.Contains(t, textOf(built.Notes), "ENTRYPOINT ./brand-new")
	}
	file := withDatabase(t, "image: redis:7\ncommand: redis-server /r.conf\nvolumes: ['./r.conf:/r.conf']",
		map[string]string{"r.conf": "# maxclients 1\nbrand-new yes\nappendonly yes\ntimeout 0\n"})
	require.Contains(t, textOf(file.Notes), "are not applied: brand-new. ")
}

func TestKeys_AreKeysOfAService(t *testing.T) {
	var keys []string
	var visit func(prefix string, kind reflect.Type)
	visit = func(prefix string, kind reflect.Type) {
		for slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Map}, kind.Kind()) {
			kind = kind.Elem()
		}
		if kind.Kind() == reflect.Struct {
			eachField(reflect.Zero(kind), func(key string, value reflect.Value) {
				keys = append(keys, prefix+key)
				visit(prefix+key+".", value.Type())
			})
		}
	}
	visit("", reflect.TypeFor[types.ServiceConfig]())
	require.Subset(t, keys, slices.Concat(translatedKeys, harmlessKeys, databaseKeys, operatedKeys))
}

func TestRemainder_IsSilentAboutAUsualServer(t *testing.T) {
	const usual = `restart: unless-stopped
healthcheck: {test: [CMD, "true"], interval: 5s, start_period: 10s}
ports: ["127.0.0.1:5544:PORT"]
user: "1000"
shm_size: 128mb
tmpfs: [/tmp]
logging: {driver: none}
`
	for lines, port := range map[string]string{
		"image: postgres:17\nvolumes: ['run:/var/lib/postgresql/data']":                  "5432",
		"image: postgres:17\nvolumes: ['run:/pg']\nenvironment: {PGDATA: /pg/data}":      "5432",
		"image: redis:7\nvolumes: ['run:/data']\ncommand: redis-server --appendonly yes": "6379",
		"image: redis:7\nvolumes: ['./extra.txt:/usr/local/etc/redis/redis.conf']":       "6379",
	} {
		require.Empty(t, withDatabase(t, strings.Replace(usual, "PORT", port, 1)+lines, nil).Notes, lines)
	}
}

func TestRemainder_SaysThatDataInMemoryIsKept(t *testing.T) {
	for _, lines := range []string{
		"image: postgres:17\ntmpfs: /var/lib/postgresql/data",
		"image: postgres:17\ntmpfs: ['/pg:size=1g']\nenvironment: {PGDATA: /pg/data}",
		"image: postgres:18\nvolumes: [{type: tmpfs, target: /var/lib/postgresql}]",
		"image: redis:7\ntmpfs: [/data]",
	} {
		require.Contains(t, textOf(withDatabase(t, lines, nil).Notes), "The data of db is kept", lines)
	}
	require.Contains(t, notesOf(t, `services: {db: {image: "postgres:17", volumes: ["pg:/var/lib/postgresql/data"]}}
volumes: {pg: {driver_opts: {type: tmpfs, device: tmpfs}}}`), "The data of db is kept")
}

func TestOtherPrograms_LeavesOutTheStartOfTheServer(t *testing.T) {
	for script, want := range map[string]string{
		`echo "create database a; b" > /x.sql && exec docker-entrypoint.sh postgres`: "echo",
		`mkdir -p /logs && chown postgres /logs; exec gosu postgres postgres 2>&1`:   "",
		"# start\nredis-server \\\n  --requirepass \"a;b\"\n--dir /data":             "",
		`A=$(cat /a | head) redis-server --requirepass ${B:?no; way}`:                "",
		`redis-server & sleep 1; /seed.sh | redis-cli`:                               "sleep /seed.sh redis-cli",
	} {
		require.Equal(t, want, strings.Join(otherPrograms([]string{"/bin/sh", "-ec", script}), " "), script)
	}
	for command, want := range map[string]string{
		"": "", "-c fsync=off": "", "postgres -c fsync=off": "", "docker-entrypoint.sh -c fsync=off": "",
		"/etc/redis.conf": "", "/opt/bitnami/scripts/redis/run.sh --maxmemory 1g": "",
		"/start.sh postgres": "/start.sh", "docker-entrypoint.sh /start.sh": "/start.sh",
	} {
		require.Equal(t, want, strings.Join(otherPrograms(strings.Fields(command)), " "), command)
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
