package compose

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

// outline returns a line for each app, and for each name or host port of the databases with the role behind it.
func outline(stack project.Stack) (lines []string) {
	for _, app := range stack.Apps {
		lines = append(lines, "app "+app.Name)
	}
	for i, d := range []*project.Database{stack.Postgres, stack.Redis} {
		if d != nil {
			line := []string{postgres, redis}[i] + " " + strings.Join(d.Aliases, ",")
			if d.Port != 0 {
				line += fmt.Sprintf(" @%d", d.Port)
			}
			lines = append(lines, line)
		}
	}
	for _, route := range stack.Routes {
		for _, p := range route.Ports {
			line := fmt.Sprintf("%s:%d %s", strings.Join(route.Aliases, ","), p.Port, p.To)
			if p.HostPort != 0 {
				line += fmt.Sprintf(" @%d", p.HostPort)
			}
			lines = append(lines, line)
		}
	}
	return lines
}

func noteTexts(stack project.Stack) (text string) {
	for _, note := range stack.Notes {
		text += note.Text + "\n"
	}
	return text
}

const (
	twoPatronis = `services:
  etcd: {image: "quay.io/coreos/etcd:v3.5.9"}
  one: {image: "acme/patroni:4", environment: {PATRONI_SCOPE: shop, PATRONI_SUPERUSER_PASSWORD: sesame}}
  two: {image: "acme/patroni:4", environment: {PATRONI_SCOPE: shop, PATRONI_SUPERUSER_PASSWORD: sesame}}
`
	frontService = `  front: {image: haproxy, volumes: ["./h.cfg:/usr/local/etc/haproxy/haproxy.cfg"], depends_on: [one]}
`
	writeAndRead = `listen stats
  bind *:7000
frontend reads
  bind :6001
  default_backend standbys
backend standbys
  option httpchk
  http-check send meth GET uri /replica
  server one one:5432 check port 8008
  server two two:5432 check port 8008
listen writes
  bind *:6000
  option httpchk GET /primary # not /replica
  server one one:5432 check port 8008
  server two two:5432 check port 8008
`
	masterAndReplica = `services:
  main: {image: "redis:7"}
  copy: {image: "redis:7", command: redis-server --replicaof main 6379}
`
)

func TestRead_DecidesForAClusterAsAWhole(t *testing.T) {
	for name, test := range map[string]struct {
		compose string
		files   map[string]string
		want    []string
		note    string
	}{
		"a Dockerfile with tools": {
			compose: `services:
  copy: {build: cache, command: redis-server --replicaof main 6379}
  main: {build: cache, command: redis-server}`,
			files: map[string]string{"cache/Dockerfile": "FROM redis:7-alpine\nRUN apk add --no-cache bash"},
			want:  []string{"redis main", "copy:6379 redis-replicas"},
		},
		"a Dockerfile with an extension": {
			compose: `services:
  db: {build: db}
  copy: {image: "postgres:17", command: sh -c "pg_basebackup -h db -R -D /data && postgres"}`,
			files: map[string]string{"db/Dockerfile": "FROM postgres:17\nRUN apt-get install -y curl postgresql-17-cron"},
			want:  []string{"app db", "app copy"},
			note:  "db and the other members of its cluster run from their own images, not highly available",
		},
		"a job with the image of the database": {
			compose: `services:
  fill: {image: "postgres:17", entrypoint: [sh, /fill.sh], volumes: ["./fill.sh:/fill.sh"]}
  wait: {image: "postgres:17", command: /opt/wait, depends_on: [db]}
  db: {image: "postgres:17", environment: {POSTGRES_PASSWORD: sesame}}`,
			files: map[string]string{"fill.sh": "psql -h db -U postgres -c 'create table notes (id int)'"},
			want:  []string{"app fill", "app wait", "postgres db"},
		},
		"a read replica": {
			compose: `services:
  db: {image: "postgres:17", command: -c hot_standby=on, ports: ["5432:5432"]}
  reads:
    image: postgres:17
    command: bash -c "until psql -h db -c ''; do sleep 1; done; pg_basebackup -h db -D /data -R && postgres"
    ports: ["5433:5432"]`,
			want: []string{"postgres db @5432", "reads:5432 postgres-replicas @5433"},
		},
		"a cluster after a single server": {
			compose: `services:
  first: {image: "redis:7"}
  second: {image: "redis:7"}
  copy: {image: "redis:7", command: redis-server --replicaof second 6379}`,
			want: []string{"app first", "redis second", "copy:6379 redis-replicas"},
		},
		"Sentinels and other ports": {
			compose: `services:
  main: {image: "redis:7", command: redis-server --port 7000}
  watcher: {image: "redis:7", command: redis-sentinel /w.conf, volumes: ["./w.conf:/w.conf"], ports: ["5000:5000"]}`,
			files: map[string]string{"w.conf": "port 5000\nsentinel monitor shopset main 7000 1"},
			want:  []string{"redis ", "main:7000 redis-master", "main:6379 redis-master", "watcher:5000 sentinels @5000"},
			note:  "The Sentinels answer with host names",
		},
		"one image with the files of all": {
			compose: `services:
  a: {build: ., command: redis-server /etc/a.conf}
  b: {build: ., command: redis-server /etc/b.conf}
  c: {build: ., command: redis-server /etc/c.conf --sentinel}`,
			files: map[string]string{
				"Dockerfile": "FROM redis:7\nCOPY *.conf /etc/", "a.conf": "# replicaof b 6379", "b.conf": "replicaof a 6379",
				"c.conf": "sentinel monitor shopset a 6379 1",
			},
			want: []string{"redis a", "b:6379 redis-replicas", "c:26379 sentinels"},
		},
		"Sentinels of several masters": {
			compose: masterAndReplica + `  other: {image: "redis:7"}
  watcher: {image: "redis:7", command: redis-sentinel /w.conf, volumes: ["./w.conf:/w.conf"]}`,
			files: map[string]string{"w.conf": "sentinel monitor a main 6379 1\nsentinel monitor b other 6379 1"},
			want:  []string{"app main", "app copy", "app other", "app watcher"},
			note:  "its Sentinels watch several masters: a, b",
		},
		"the proxy in the image of Patroni": {
			compose: twoPatronis + `  front: {image: "acme/patroni:4", command: haproxy, ports: ["5000:5000", "5001:5001"]}`,
			want:    []string{"postgres one,two @5000", "front:5000 postgres-leader", "front:5001 postgres-replicas @5001"},
		},
		"HAProxy, and a pool before its port for reads": {
			compose: twoPatronis + frontService + `
  pool: {image: edoburu/pgbouncer, environment: {DB_HOST: front, DB_PORT: 6001}}
  web: {image: shop, environment: {STATS: "http://front:7000", API: "http://one:8008"}}`,
			files: map[string]string{"h.cfg": writeAndRead},
			want: []string{
				"app web", "postgres one,two", "front:6000 postgres-leader", "front:6001 postgres-replicas",
				"pool:5432 postgres-replicas",
			},
			note: "These ports do not exist in the environment: one:8008, front:7000",
		},
		"a proxy that also serves an app": {
			compose: twoPatronis + frontService + "  web: {image: shop}",
			files:   map[string]string{"h.cfg": writeAndRead + "listen site\n bind :80\n server web web:80"},
			want:    []string{"app etcd-app", "app one", "app two", "app front", "app web"},
			note:    "front needs its REST API, and also leads to other services",
		},
		"a proxy without a configuration": {
			compose: twoPatronis + frontService,
			want:    []string{"app etcd-app", "app one", "app two", "app front"},
			note:    "the configuration of its proxy front cannot be read",
		},
		"a proxy before Redis": {
			compose: masterAndReplica + `  front: {image: haproxy, volumes: ["./proxy:/usr/local/etc/haproxy"]}`,
			files: map[string]string{"proxy/haproxy.cfg": "listen r\n bind :6379\n tcp-check expect string role:master\n" +
				" server b copy:6379 check\n server a main:6379 check"},
			want: []string{"redis main,front", "copy:6379 redis-replicas"},
		},
		"a pool before a single server": {
			compose: `services:
  db: {image: "postgres:17"}
  pool: {image: edoburu/pgbouncer, environment: {DB_HOST: db}}`,
			want: []string{"app pool", "postgres db"},
		},
		"a store that an app uses, too": {
			compose: twoPatronis + `  web: {image: shop, environment: {LOCKS: "http://etcd:2379"}}`,
			want:    []string{"app etcd-app", "app web", "postgres one,two"},
		},
		"an app with the variables of Patroni": {
			compose: twoPatronis + `  web: {build: ., environment: {PATRONI_SCOPE: shop, PATRONI_NAME: one}}`,
			files:   map[string]string{"Dockerfile": "FROM node:22"},
			want:    []string{"app web", "postgres one,two"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{"compose.yaml": test.compose}
			for file, content := range test.files {
				files[file] = content
			}
			_, stack := appsOf(t, files)
			require.Equal(t, test.want, outline(stack))
			require.Contains(t, noteTexts(stack), test.note)
		})
	}
}

func TestRead_KeepsAClusterWhereTheDataOfItsLeaderIs(t *testing.T) {
	stored := func(service string) Place { return map[string]Place{"main": InOwnVolume, "copy": InCluster}[service] }
	for name, test := range map[string]struct {
		databases Databases
		want      []string
	}{
		"data":    {Databases{Stored: stored}, []string{"app main", "app copy"}},
		"leader":  {Databases{Choices: map[string]string{"main": ownImage}}, []string{"app main", "app copy"}},
		"replica": {Databases{Choices: map[string]string{"copy": ownImage}}, []string{"app copy", "redis main"}},
		"ha": {
			Databases{Stored: stored, Choices: map[string]string{"main": highlyAvailable}},
			[]string{"redis main", "copy:6379 redis-replicas"},
		},
	} {
		root := write(t, map[string]string{"compose.yaml": masterAndReplica})
		stack, err := Read(t.Context(), root, "compose.yaml", test.databases)
		require.NoError(t, err)
		require.Equal(t, test.want, outline(stack), name)
	}
}

func TestRead_KeepsTheNameAndTheLoginOfSentinels(t *testing.T) {
	for service, want := range map[string]project.Sentinel{
		`{image: "redis:7", command: redis-sentinel /w.conf, volumes: ["./w.conf:/w.conf"]}`: {MasterName: "shopset"},
		`{image: "redis:7", environment: {SET: orders, PASS: sesame}, command: [sh, -c, "echo \"sentinel monitor $$SET ` +
			`main 6379 1\" > /s.conf && echo \"requirepass $${PASS}\" >> /s.conf && redis-sentinel /s.conf"]}`: {
			MasterName: "orders", Password: "sesame",
		},
		`{image: bitnami/redis-sentinel, environment: {REDIS_MASTER_SET: bits, REDIS_SENTINEL_PASSWORD: x}}`: {
			MasterName: "bits", Password: "x",
		},
		`{image: "redis:7", command: redis-sentinel /unknown.conf}`: {MasterName: "asked"},
	} {
		_, stack := appsOf(t, map[string]string{
			"compose.yaml": masterAndReplica + "  web: {image: shop, environment: {MASTER_SET: asked}}\n  watcher: " + service,
			"w.conf":       "sentinel monitor shopset main 6379 1\nsentinel auth-pass shopset other",
		})
		require.Equal(t, &want, stack.Redis.Sentinel, service)
		require.Empty(t, stack.Redis.Password, service)
		require.Equal(t, "noeviction", stack.Redis.Parameters[evictionPolicy])
	}
}

func TestRead_TakesLoginsAndTheScriptFromPatroni(t *testing.T) {
	_, stack := appsOf(t, map[string]string{
		"compose.yaml": `services:
  consul: {image: "hashicorp/consul:1.20"}
  one: {build: ., environment: {ROOT: sesame}}
  two: {build: ., environment: {ROOT: sesame}}
  web: {image: shop, environment: {DATABASE_URL: "postgres://app:secret@one/shop"}}`,
		"Dockerfile": "FROM debian:12\nRUN apt-get install -y postgresql-15 postgresql-client-15\n" +
			"COPY start.sh setup.sh p.yml a.sql /opt/\nENTRYPOINT [\"/opt/start.sh\"]",
		"start.sh": "envsubst < /opt/p.yml > /tmp/p.yml\nexec gosu postgres patroni /tmp/p.yml",
		"setup.sh": `psql "$1" -c "create user app password 'secret'" -c "create database shop owner app" -f /opt/a.sql`,
		"a.sql":    "select 1",
		"p.yml": `consul: {host: "consul:8500"}
bootstrap:
  post_bootstrap: /opt/setup.sh
  users: {app: {password: secret}, reader: {password: 123}, replicator: {password: x}}
  dcs: {postgresql: {parameters: {max_connections: 300, shared_buffers: 8GB, wal_level: replica}}}
postgresql:
  authentication:
    superuser:
      username: root
      password: ${ROOT}`,
	})
	require.Equal(t, []string{"app web", "postgres one,two"}, outline(stack))
	d := stack.Postgres
	require.Equal(t, []project.Login{
		{Official: true, User: "root", Password: "sesame", Name: "postgres"}, {User: "reader", Password: "123"},
	}, d.Logins())
	require.Equal(t, "15", d.Version)
	require.Equal(t, map[string]string{"max_connections": "300"}, d.Parameters)
	require.Len(t, d.InitScripts, 1)
	require.Equal(t, initFolder+"/setup.sh", d.InitFiles[0].Target)
	require.Equal(t, map[string]string{"/opt/a.sql": initFolder + "/files/opt/a.sql"}, d.Moved)
	require.Contains(t, noteTexts(stack), "These settings of one are not applied: shared_buffers.")
}

func TestRead_FindsTheDatabaseThatAppsUseBehindAProxy(t *testing.T) {
	for _, variables := range []string{`{URL: "postgres://front:6000/shop"}`, `{DB_HOST: front, DB_NAME: shop}`} {
		_, stack := appsOf(t, map[string]string{
			"compose.yaml": twoPatronis + frontService + "  web: {image: shop, environment: " + variables + "}",
			"h.cfg":        writeAndRead,
		})
		require.Equal(t, "shop", stack.Postgres.Name)
		require.Empty(t, stack.Postgres.Version, "4 is the version of Patroni")
		require.Equal(t, []string{postgres}, stack.Apps[0].DependsOn)
	}
}

func TestRead_LeavesADatabaseToTheJobThatCreatesIt(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"compose.yaml": twoPatronis + `
  web: {image: shop, environment: {URL: "postgres://one/shop"}}
  setup: {image: "postgres:17", command: psql -h one -c "CREATE DATABASE shop"}`})
	require.Equal(t, "postgres", stack.Postgres.Name)
}

func TestRead_SaysWhatServicesInDockerComposeLose(t *testing.T) {
	root := write(t, map[string]string{"compose.yaml": masterAndReplica + "  watcher: {image: bitnami/redis-sentinel}"})
	stack, err := Read(t.Context(), root, "compose.yaml", Databases{Joined: "shop"})
	require.NoError(t, err)
	require.Equal(t, []string{"main", "copy", "watcher"}, stack.DatabaseHosts())
	require.Contains(t, noteTexts(stack), "copy:6379 leads to the leader, not to the replicas")
	require.Contains(t, noteTexts(stack), "cannot use the Sentinel watcher")
}
