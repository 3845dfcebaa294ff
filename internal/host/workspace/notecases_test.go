package workspace

import (
	"slices"
	"strings"
)

var noteCases = slices.Concat(projectNotes, appNotes, databaseNotes, clusterNotes)

var dockerfile = map[string]string{"Dockerfile": "FROM node:22\nWORKDIR /app\n", "src/main.js": ""}

// quoting returns the advice to put one of these lines of the note into pawskind.yaml.
func quoting(lines ...string) (list []advice) {
	for _, line := range lines {
		list = append(list, advice{quoted: line})
	}
	return list
}

func setting(line string) []advice { return []advice{{settings: line}} }

func replacing(old, text string) []advice { return []advice{{replace: []string{old, text}}} }

var projectNotes = []noteCase{
	{
		note: "healthcheck of mail in pawskind.yaml has no effect", compose: "web: {image: web}",
		settings: "apps: {mail: {image: mail, port: 80, healthcheck: none}}",
		advice:   setting("apps: {mail: {image: mail, port: 80, health: /up}}"),
	},
	{
		note: "TAG has no value", compose: "web: {image: web, command: '${TAG}'}",
		advice: []advice{{files: map[string]string{".env": "TAG=1"}}},
	},
	{
		note: "The profile packed (web) is not active", settings: "composeProfiles: [on]",
		compose: `web: {image: web, profiles: [packed], depends_on: [mail]}
  mail: {image: mail, profiles: [tools]}
  worker: {image: web, profiles: ["on"]}`,
		advice: quoting("composeProfiles: [on, packed, tools]"),
	},
	{
		note: "names the service web, not a profile. Replace it by packed", settings: "composeProfiles: [web]",
		compose: "web: {image: web, profiles: [packed]}", advice: setting("composeProfiles: [packed]"),
	},
	{
		note: "names pakced, but no service has that profile", settings: "composeProfiles: [pakced]",
		compose: "web: {image: web}", advice: setting("composeProfiles: []"),
	},
	{
		note:    "The job clean does not run",
		compose: "web: {image: web}\njobs: {clean: {image: web, triggers: {manual: true}}}",
	},
	{note: "web does not run: it has no replicas", compose: "web: {image: web, scale: 0}"},
	{
		note: "It is not used, so only databases run", compose: "web: {image: web}",
		files:  map[string]string{"pawskind.yaml": "name: shop"},
		advice: []advice{{files: map[string]string{"pawskind.yaml": "name: shop\ncompose: compose.yaml"}}},
	},
	{note: "kind of web in pawskind.yaml", compose: "web: {image: web}", settings: "apps: {web: {kind: node}}"},
	{
		note: "URL of web names port 3000", settings: "ports: auto",
		compose: `web: {image: web, ports: ["3000:80"], environment: {URL: "http://localhost:3000"}}`,
	},
	{
		note: "added does not run: only databases do", compose: `db: {image: "postgres:17"}`, joined: true,
		settings: "apps: {added: {image: web}}",
	},
	{
		note: "the network proxy belongs to another project", advice: replacing("image: web", `image: web, ports: ["80"]`),
		compose: "web: {image: web, networks: [proxy]}\nnetworks: {proxy: {external: true}}",
	},
	{
		note:    "networks do not separate services",
		compose: "web: {image: web, networks: [front]}\n  db: {image: 'postgres:17'}\nnetworks: {front: {}}",
	},
	{note: "web can reach the internet", compose: "web: {image: web}\nnetworks: {default: {internal: true}}"},
	{
		note: "The ports of web are on 127.0.0.1", compose: `web: {image: web, ports: ["127.0.0.2:80:80"]}`,
		advice: setting("bind: 127.0.0.2"),
	},
	{
		note:     "web and PostgreSQL both have port 5544",
		compose:  `db: {image: "postgres:17", ports: ["5544:5432"]}`,
		settings: "apps: {web: {image: web, port: 80, hostPort: 5544}}",
		advice:   setting("apps: {web: {image: web, port: 80, hostPort: 8080}}"),
	},
}

const socket = `volumes: ["/var/run/docker.sock:/var/run/docker.sock"]`

var secretInFile = []advice{{
	replace: []string{"external: true", "file: key.txt"}, files: map[string]string{"key.txt": "sesame"},
}}

var appNotes = []noteCase{
	{note: "ulimits of a, b has no effect", compose: "a: &a {image: web, ulimits: {nofile: 9}}\n  b: *a"},
	{note: "not in the one of this machine", compose: "web: {image: web, network_mode: host}"},
	{note: "not with network_mode none", compose: "web: {image: web, network_mode: none}"},
	{note: "without the option label:disable", compose: "web: {image: web, security_opt: ['label:disable']}"},
	{note: "restart of web must be", compose: "web: {image: web, restart: yes}", advice: replacing("yes", "always")},
	{note: "not only 3 times", compose: "web: {image: web, restart: 'on-failure:3'}"},
	{note: "hostname in web", compose: "web: {image: web, hostname: web.test}", advice: replacing(".test", "-test")},
	{
		note: "without special rights", compose: "web: {image: web, cap_add: [NET_ADMIN]}",
		advice: setting("apps: {web: {privileged: true}}"),
	},
	{note: "without the kernel setting", compose: "web: {image: web, sysctls: {vm.swappiness: 1}}"},
	{note: "has no address that web can use", compose: "web: {image: web, extra_hosts: ['a:b']}"},
	{note: "cannot be reached as web_", compose: "web: {image: web, container_name: web_}"},
	{
		note: "has no fixed address", compose: `a: {image: web, networks: {default: {ipv4_address: 10.0.0.2}}}
  b: {image: web, environment: {HOST: 10.0.0.2}}`,
	},
	{
		note:    "Use web:80, or set bind",
		compose: `web: {image: web, ports: ["81:80"], environment: {SELF: "host.docker.internal:81"}}`,
		advice: slices.Concat(replacing("host.docker.internal:81", "web:80"), setting("bind: 0.0.0.0"),
			setting("apps: {web: {env: {SELF: 'web:80'}}}")),
	},
	{note: "The Dockerfile of web does not exist", compose: "web: {build: .}"},
	{
		note: "without the context more", files: dockerfile,
		compose: "web: {build: {context: ., additional_contexts: {more: 'https://example.com/a.git'}}}",
	},
	{
		note: "without the secret key", files: dockerfile,
		compose: "web: {build: {context: ., secrets: [key]}}\nsecrets: {key: {file: missing}}",
	},
	{
		note: "run pawskind restart web", files: dockerfile, stays: "It says what to do after each edit.",
		compose: "web: {build: ., develop: {watch: [{path: src, action: sync+restart, target: /app/src}]}}",
	},
	{
		note: "Nothing watches src", files: dockerfile, stays: "It says what to do after each edit.",
		compose: "web: {build: ., develop: {watch: [{path: src, action: rebuild}]}}",
	},
	{note: "without the image volume", compose: "web: {image: web, volumes: [{type: image, source: a, target: /a}]}"},
	{note: "the volumes of the container a", compose: "web: {image: web, volumes_from: ['container:a']}"},
	{note: "has /a without the options noexec", compose: "web: {image: web, tmpfs: ['/a:size=1m,noexec']}"},
	{note: "cannot control this machine", compose: "web: {image: web, " + socket + "}"},
	{
		note: "proxy finds no routes in labels", advice: replacing("image: web", `image: web, ports: ["80"]`),
		compose: "proxy: {image: nginx-proxy, " + socket + "}\n  web: {image: web, environment: {VIRTUAL_HOST: shop}}",
	},
	{note: "without /proc of this machine", compose: "web: {image: web, volumes: ['/proc:/host']}"},
	{note: "the passwords of pawskind", compose: "web: {image: web, volumes: ['./.local/data:/a']}"},
	{
		note:    "gets an empty folder",
		compose: "web: {image: web, volumes: [{type: bind, source: a, target: /a, bind: {create_host_path: false}}]}",
	},
	{
		note:    "leads out of it",
		compose: "web: {image: web, volumes: [{type: volume, target: /a, volume: {subpath: ../a}}]}",
	},
	{
		note:    "not the storage that its driver offers",
		compose: "web: {image: web, volumes: ['own:/a']}\nvolumes: {own: {driver_opts: {type: tmpfs, device: tmpfs}}}",
	},
	{
		note: "it is too large", compose: "web: {image: web, volumes: ['../large:/large']}",
		files:  map[string]string{"../large": strings.Repeat("x", 1<<20)},
		advice: []advice{{replace: []string{"../", "./"}, files: map[string]string{"large": strings.Repeat("x", 1<<20)}}},
	},
	{note: "into web: it cannot be read", compose: "web: {image: web, secrets: [key]}\nsecrets: {key: {file: missing}}"},
	{
		note: "add the label traefik.http.services.web.loadbalancer.server.port",
		compose: `proxy: {image: traefik, command: --providers.docker}
  web: {image: web, labels: [traefik.http.routers.web.rule=a]}`,
		advice: replacing("rule=a", "rule=a, traefik.http.services.web.loadbalancer.server.port=81"),
	},
	{
		note: "into web: it is external", compose: "web: {image: web, secrets: [key]}\nsecrets: {key: {external: true}}",
		advice: secretInFile,
	},
}

// postgresWith and redisWith return a service db with further keys.
func postgresWith(keys string) string { return `db: {image: "postgres:17", ` + keys + "}" }

func redisWith(keys string) string { return `db: {image: "redis:7", ` + keys + "}" }

// dataOf returns the file which says that an earlier start had these databases in the cluster, and these apps.
func dataOf(hosts, apps string) map[string]string {
	return map[string]string{
		".local/data/pawskind/paws360/shape.json": `{"etcd": 3, "postgres": "17", "locale": "en_US.UTF-8", ` +
			`"hosts": [` + hosts + `], "apps": [` + apps + "]}",
	}
}

var ownImage = quoting("databases: {db: image}")

var databaseNotes = []noteCase{
	{note: "it is KeyDB", compose: "db: {image: eqalpha/keydb}"},
	{
		note: "it has a command of its own", files: dockerfile,
		compose: `db: {build: ., command: psql, volumes: ["./d:/var/lib/postgresql"]}`,
	},
	{note: "not highly available: it listens on port 5433", compose: postgresWith("command: -p 5433")},
	{
		note: "as pawskind.yaml says, but its init scripts read /seed.sql", settings: "databases: {db: ha}",
		compose: postgresWith(`volumes: ["./init:/docker-entrypoint-initdb.d", "./seed.sql:/seed.sql"]`),
		files:   map[string]string{"init/load.sh": "psql -f /seed.sql", "seed.sql": "select 1"}, advice: ownImage,
	},
	{
		note: "stays highly available", compose: postgresWith("command: -p 5433"), files: dataOf(`"db"`, ""),
		advice: ownImage,
	},
	{
		note: "To make it highly available", compose: postgresWith(""), files: dataOf("", `"db"`),
		advice: quoting("databases: {db: ha}"),
	},
	{
		note: "To swap them", compose: postgresWith("") + "\n  other: {image: 'postgres:17'}",
		advice: quoting("databases: {other: ha, db: image}"),
	},
	{
		note: "To swap them, but not their data", compose: postgresWith("") + "\n  other: {image: 'postgres:17'}",
		files: dataOf(`"db"`, `"other"`), advice: quoting("databases: {other: ha, db: image}"),
	},
	{
		note: "web gets the database paws360, not postgres of db", compose: postgresWith(""), files: dockerfile,
		settings: "apps: {web: {path: ., dependsOn: [postgres]}}",
		advice:   setting("apps: {web: {path: ., dependsOn: [postgres], env: {PGUSER: postgres, PGDATABASE: postgres}}}"),
	},
	{
		note: "only 14 to 18 can be highly available", compose: "db: {image: 'postgres:12'}", advice: ownImage,
	},
	{
		note: "because of spec.postgres.version", compose: postgresWith(""), settings: `spec: {postgres: {version: "18"}}`,
		advice: replacing(":17", ":18"),
	},
	{
		note: "but without its entrypoint", compose: "db: {image: 'acme/postgres:17'}",
		advice: quoting("databases: {db: image}", "databases: {db: ha}"),
	},
	{note: "without the key extra_hosts", compose: postgresWith("extra_hosts: ['a:10.0.0.1']"), advice: ownImage},
	{note: "db is highly available without the key ulimits", compose: postgresWith("ulimits: {nofile: 9}")},
	{note: "without the variables OWN", compose: redisWith("environment: {OWN: a}"), advice: ownImage},
	{note: "without the files at /own", compose: redisWith("volumes: ['./own:/own']"), advice: ownImage},
	{
		note: "without the files at /var/lib/postgresql/db.dump", files: map[string]string{"db.dump": "PGDMP\x00"},
		compose: postgresWith("volumes: ['./db.dump:/var/lib/postgresql/db.dump']"), advice: ownImage,
	},
	{note: "without the rules of hba_file", compose: postgresWith("command: -c hba_file=/hba.conf"), advice: ownImage},
	{
		note: "these programs of its entrypoint: echo", advice: ownImage,
		compose: postgresWith("entrypoint: [sh, -c, 'echo a > /b && exec docker-entrypoint.sh postgres']"),
	},
	{note: "The data of db is kept", compose: postgresWith("tmpfs: /var/lib/postgresql/data"), advice: ownImage},
	{
		note: "To set some: spec.postgres.resources.limits", compose: postgresWith("mem_limit: 1g"),
		advice: setting("spec: {postgres: {resources: {limits: {memory: 1Gi}}}}"),
	},
	{
		note: "The settings file of db", compose: postgresWith("command: -c config_file=/own.conf"),
		advice: setting("spec: {postgres: {parameters: {work_mem: 8MB}}}"),
	},
	{note: "These options of db", compose: postgresWith("command: -F")},
	{note: "Patroni applies no lower value", compose: postgresWith("command: -N 5")},
	{note: "because the operator sets them: fsync", compose: postgresWith("command: -c fsync=off")},
	{note: "as SCRAM", compose: "db: {image: 'postgres:12', environment: {POSTGRES_PASSWORD: a}}"},
	{note: "not by de_DE.utf8", compose: postgresWith("environment: {LANG: de_DE.utf8}")},
	{note: `"init" does not exist`, compose: postgresWith("volumes: ['./init:/docker-entrypoint-initdb.d']")},
	{
		note:    "keys/a of db cannot be read",
		compose: postgresWith("environment: {POSTGRES_PASSWORD_FILE: /keys/a}, volumes: ['./keys:/keys']"),
	},
	{note: "so its settings are not applied", compose: redisWith("command: redis-server /own.conf")},
	{note: "are not applied: maxclients", compose: redisWith("command: redis-server --maxclients 5"), advice: ownImage},
	{
		note: "maxmemory of db", compose: redisWith("command: redis-server --maxmemory 1g"),
		advice: setting("spec: {redis: {resources: {limits: {memory: 2Gi}}}}"),
	},
	{
		note: "only a shell can run", compose: redisWith("command: [sh, -c, 'redis-server --requirepass $$(pwgen)']"),
		advice: replacing("$$(pwgen)']", "$$WORD'], environment: {WORD: sesame}"),
	},
	{
		note: "db gets no password from /run/secrets/key", advice: secretInFile,
		compose: `db: {image: "postgres:17", secrets: [key], environment: {POSTGRES_PASSWORD_FILE: /run/secrets/key}}
secrets: {key: {external: true}}`,
	},
}

const (
	twoMembers = `one: &one
    image: acme/patroni:4
    environment: {PATRONI_SCOPE: shop, PATRONI_SUPERUSER_PASSWORD: sesame}
    volumes: ["./patroni.yml:/patroni.yml"]
  two: *one
  `
	sentinels = `main: {image: "redis:7"}
  copy: {image: "redis:7", command: redis-server --replicaof main 6379}
  watcher: {image: "redis:7", command: redis-sentinel /w.conf, volumes: ["./w.conf:/w.conf"]`
	haproxy = `front: {image: haproxy, volumes: ["./h.cfg:/usr/local/etc/haproxy/haproxy.cfg"]}`
)

func patroniFile(content string) map[string]string { return map[string]string{"patroni.yml": content} }

var sentinelFile = map[string]string{"w.conf": "sentinel monitor shop main 6379 1"}

var clusterNotes = []noteCase{
	{note: "one, two all lead to the current leader", compose: twoMembers},
	{note: "one names no version", compose: twoMembers, advice: quoting(`spec: {postgres: {version: "17"}}`)},
	{note: "takes the place of etcd", compose: twoMembers + `etcd: {image: "coreos/etcd:v3.5.9", ports: ["2379"]}`},
	{note: "do not exist in the environment: one:8008", compose: twoMembers + "web: {image: web, command: 'one:8008'}"},
	{note: "so it is POSTGRES_PASSWORD", compose: "one: {image: 'acme/patroni:4'}"},
	{note: "is not in the project", compose: twoMembers, files: patroniFile("bootstrap: {post_init: /own.sh}")},
	{
		note:    "do not create the user shop",
		compose: twoMembers + "web: {image: web, environment: {URL: 'postgres://shop:a@one/shop'}}",
		advice: []advice{{
			replace: []string{`"./patroni.yml`, `"./init:/docker-entrypoint-initdb.d", "./patroni.yml`},
			files:   map[string]string{"init/user.sql": "create user shop"},
		}},
	},
	{
		note: "are not applied: work_mem. ", compose: twoMembers,
		files:  patroniFile("postgresql: {parameters: {work_mem: 8MB, archive_command: a}}"),
		advice: setting("spec: {postgres: {parameters: {work_mem: 8MB}}}"),
	},
	{
		note: "without a pool", compose: twoMembers + "pool: {image: edoburu/pgbouncer, environment: {DB_HOST: one}}",
		advice: quoting("databases: {pool: image}"),
	},
	{
		note:    "it gives databases other names",
		compose: twoMembers + "pool: {image: pgbouncer, volumes: ['./p.ini:/etc/pgbouncer/pgbouncer.ini']}",
		files:   map[string]string{"p.ini": "[databases]\nshop = host=one dbname=other"},
	},
	{
		note: "it also leads to other services", compose: twoMembers + haproxy + "\n  web: {image: web}",
		files: map[string]string{"h.cfg": "listen a\n bind :5000\n server a one:5432\nlisten b\n bind :80\n server b web:80"},
	},
	{
		note: "The name of the master cannot be read", compose: sentinels + "}",
		advice: setting("spec: {redis: {masterName: shop}}"),
	},
	{
		note: "spec.redis.sentinelResources.limits", compose: sentinels + ", mem_limit: 64m}", files: sentinelFile,
		advice: setting("spec: {redis: {sentinelResources: {limits: {memory: 64Mi}}}}"),
	},
	{note: "The Sentinels answer with host names", compose: sentinels + `, ports: ["26379:26379"]}`, files: sentinelFile},
	{
		note: "cannot use the Sentinel watcher", compose: sentinels + "}", files: sentinelFile, joined: true,
		advice: []advice{{leave: true}},
	},
	{note: "copy:6379 leads to the leader", compose: sentinels + "}", files: sentinelFile, joined: true},
}
