package compose

import (
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/project/dockerfile"
)

// This file keeps the account of a replaced database. It lists what is translated or has no effect. All else that its
// service says gets a note.

// databaseKeys are the keys of a replaced service that need no note, by their reason.
var databaseKeys = map[string]string{
	"read with their values": "name image build command entrypoint environment env_file volumes configs secrets ports " +
		"expose networks hostname container_name links depends_on profiles extends provider",
	"the operator runs and checks the members": "restart healthcheck init user group_add stop_signal stop_grace_period " +
		"tty stdin_open read_only tmpfs cap_add cap_drop security_opt privileged platform scale deploy shm_size sysctls " +
		"working_dir mem_limit cpus cpu_quota cpu_period cpuset cpu_count",
}

// Variables of a replaced service that need no note.
var (
	translatedVariable = regexp.MustCompile(`^(POSTGRES(QL)?_(USER(NAME)?|PASS(WORD)?|DB|DBNAME|DATABASE|INITDB_ARGS|` +
		`HOST_AUTH_METHOD|EXTRA_FLAGS)|REDIS_(PASSWORD|EXTRA_FLAGS)|ALLOW_EMPTY_PASSWORD|TZ|LANG|LC_(ALL|COLLATE))(_FILE)?$`)
	// ownVariable matches those about the places of files, persistence and replication, which the environment has its own
	// of, and those that only clients in the container read.
	ownVariable = regexp.MustCompile(`^(PGDATA|POSTGRES_INITDB_WALDIR|REDIS_AOF_ENABLED|BITNAMI_DEBUG|LANGUAGE|` +
		`DEBIAN_FRONTEND|PG(USER|PASSWORD|DATABASE|HOST|PORT|TZ)|REDISCLI_AUTH|` +
		`(POSTGRES(QL)?|REDIS)_(HOST|PORT|PORT_NUMBER))$|` +
		`^(PATRONI|ETCD3?|REPMGR|PGBACKREST|WAL[EG])_|REPLICA|MASTER|SENTINEL|PRIMARY|(^|_)(ROLE|SCOPE)$`)
	// serverVariable matches those of a shared env_file that a database can read.
	serverVariable = regexp.MustCompile(`^(POSTGRESQL_|VALKEY_|REDIS_(ARGS|DISABLE|ACL|TLS|IO_))`)
)

var (
	// ownFolder matches where the images keep their data and logs.
	ownFolder = regexp.MustCompile(`^/(var/lib/(postgres|redis|pgsql)|data|bitnami|var/log|home/postgres|tmp$|dev/shm$)`)
	// plainStart matches the commands of a Dockerfile that only start the server.
	plainStart = regexp.MustCompile(`^CMD \W*(postgres\b|-c\b)|^ENTRYPOINT \W*[\w/]*docker-entrypoint\.sh\W*$|` +
		`^(CMD|ENTRYPOINT) .*(redis|valkey)-server`)
)

// noteRemainder notes what the replaced servers say that has no effect on the environment's databases.
func (r *reader) noteRemainder() {
	for _, c := range r.clusters {
		for _, m := range c {
			if r.roles[m.Name] == "" || isProvided(m.ServiceConfig) {
				continue
			}
			say := func(key, kind string, names []string) {
				if len(names) > 0 {
					r.note(r.lines.find(m.Name, key, ""), "%s is highly available without %s %s. To keep that, let it run "+
						"from its own image: databases: {%[1]s: image}", m.Name, kind, strings.Join(names, ", "))
				}
			}
			for _, key := range remainingKeys(m.ServiceConfig) {
				say(key, "the key", []string{key})
			}
			if cpu, memory := Limits(m.ServiceConfig); cpu+memory != "" {
				r.note(r.lines.service(m.Name), "The limits of %s do not apply. To set some: spec.%s.resources", m.Name, m.kind)
			}
			if c.handMade() && m != c[0] { // the members repeat each other
				continue
			}
			used := r.usedBy(m)
			say("environment", "the variables", r.remainingVariables(m, used))
			say("volumes", "the files at", remainingMounts(m, used))
			if !c.handMade() { // its image only builds what the environment has
				say("build", "these lines of its Dockerfile:", remainingLines(m))
			}
		}
	}
}

func remainingKeys(s types.ServiceConfig) (keys []string) {
	var known []string
	for _, words := range databaseKeys {
		known = append(known, strings.Fields(words)...)
	}
	eachField(reflect.ValueOf(s), func(key string, value reflect.Value) {
		if isSet(value) && !slices.Contains(known, key) && fields[key] != withoutEffect {
			keys = append(keys, key)
		}
	})
	return keys
}

// usedBy returns the texts that use a server's variables and files: its command, its scripts and its health check.
func (r *reader) usedBy(m *member) string {
	used := []string{m.command, m.text}
	for _, word := range fileWord.FindAllString(m.text, -1) {
		file, _ := m.find(word)
		used = append(used, file.content)
	}
	for _, file := range r.initScripts(m.ServiceConfig) {
		used = append(used, smallFile(file))
	}
	for _, p := range m.placed {
		if inInitFolder(p.target) {
			used = append(used, p.content)
		}
	}
	for name, value := range r.environment(m.ServiceConfig) {
		if strings.HasSuffix(name, "_FILE") {
			used = append(used, value)
		}
	}
	if m.HealthCheck != nil {
		used = append(used, m.HealthCheck.Test...)
	}
	return strings.Join(used, "\n")
}

func (r *reader) remainingVariables(m *member, used string) (names []string) {
	bitnami := strings.Contains(m.base, "bitnami")
	for _, name := range sortedKeys(m.env) {
		shared := len(m.EnvFiles) > 0 && r.lines.find(m.Name, "environment", name) == r.lines.service(m.Name)
		switch {
		case strings.HasPrefix(name, "REDIS_PASSWORD") && !bitnami: // the official image does not read it, either
		case translatedVariable.MatchString(name), ownVariable.MatchString(name), strings.Contains(used, name):
		case bitnami && bitnamiParameters[name] != "", shared && !serverVariable.MatchString(name):
		default:
			names = append(names, name)
		}
	}
	return names
}

func remainingMounts(m *member, used string) (targets []string) {
	var all []string
	for _, v := range m.Volumes {
		if v.Type == types.VolumeTypeBind && (!ownFolder.MatchString(v.Target) || smallFile(v.Source) != "") {
			all = append(all, v.Target)
		}
	}
	for _, c := range m.Configs {
		all = append(all, configTarget(c))
	}
	for _, secret := range m.Secrets {
		all = append(all, secretTarget(secret))
	}
	return slices.DeleteFunc(all, func(target string) bool {
		return inInitFolder(target) || strings.Contains(used, path.Clean(target))
	})
}

// remainingLines returns the lines of a server's Dockerfile that say how it starts. All others are in its image.
func remainingLines(m *member) (lines []string) {
	for _, in := range dockerfile.Instructions(m.dockerfile) {
		words := strings.Fields(in.Name + " " + in.Text)
		if (in.Name == "CMD" || in.Name == "ENTRYPOINT") && !plainStart.MatchString(strings.Join(words, " ")) {
			lines = append(lines, in.Name+" "+strings.Trim(append(words, "")[1], `[]",`))
		}
	}
	return lines
}
