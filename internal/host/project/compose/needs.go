package compose

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/member/serverimage"
)

// ownReason returns why a server cannot be highly available, or "". The members of a cluster made by hand usually have
// ports of their own, which is no reason.
func (r *reader) ownReason(m *member, handMade bool) string {
	s := m.ServiceConfig
	if needs := m.needs(handMade); needs != "" {
		if obstacle := r.imageObstacle(m, handMade); obstacle != "" {
			return "it needs " + needs + ", and " + obstacle
		}
	}
	switch {
	case m.kind == redis && redisCluster.MatchString(m.text):
		return "it is a node of a Redis Cluster"
	case m.patroni != nil && (m.patroni.Citus != nil || strings.Contains(m.all(), "CITUS_GROUP=")):
		return "it needs Citus"
	case r.listensOn(m.kind, s) != "" && !handMade:
		return "it listens on port " + r.listensOn(m.kind, s)
	case r.sharesSocket(m) != "":
		return r.sharesSocket(m) + " mounts the folder of its socket"
	case m.kind == postgres && m.part == leader:
		return cmp.Or(r.initReason(s), r.scriptReason(m))
	}
	return ""
}

// oldest are the oldest versions that can be highly available.
var oldest = map[string]float64{postgres: 14, redis: serverimage.OldestRedis}

var changesSettings = regexp.MustCompile(`postgresql\.conf|\bpg_ctl\b|shared_preload_libraries`)

// imageObstacle returns why a server would not get what it needs from its own image, or "".
func (r *reader) imageObstacle(m *member, handMade bool) string {
	version, _ := strconv.ParseFloat(m.version(), 64)
	options, _ := postgresOptions(m.ServiceConfig)
	switch {
	case handMade:
		return "is in a cluster made by hand"
	case version > 0 && version < oldest[m.kind]:
		return "version " + m.version() + " is too old"
	case strings.Contains(m.base, "supabase/"):
		return "that sets up roles of its own"
	case m.kind == redis && loadsModule.MatchString(m.text) && len(r.modules(m)) == 0:
		return "a script loads them"
	case slices.ContainsFunc(r.modules(m), func(words []string) bool {
		return mountedAt(m.ServiceConfig, words[0]) != ""
	}):
		return "they are mounted"
	case m.kind != postgres:
		return ""
	case options["config_file"] != "":
		return "has a settings file in place of options"
	case strings.Contains(options["shared_preload_libraries"], "/"):
		return "names it by a path"
	case slices.ContainsFunc(r.initScripts(m.ServiceConfig), func(file string) bool {
		return changesSettings.MatchString(smallFile(file))
	}):
		return "its init scripts change its settings"
	}
	return ""
}

var socketFolder = regexp.MustCompile(`^(/var)?/run/(postgresql|redis)|sock`)

// sharesSocket returns the app that mounts the folder of a server's socket, or "".
func (r *reader) sharesSocket(m *member) string {
	for _, own := range m.Volumes {
		for _, name := range r.names() {
			shares := slices.ContainsFunc(r.project.Services[name].Volumes, func(v types.ServiceVolumeConfig) bool {
				return v.Source != "" && v.Source == own.Source
			})
			if shares && socketFolder.MatchString(own.Target) && !r.isServer(name) {
				return name
			}
		}
	}
	return ""
}

var redisCluster = regexp.MustCompile(`\bcluster-enabled\s+["']?yes`)

// scriptReason returns why the scripts that fill a new server cannot run in the environment's PostgreSQL, or "".
func (r *reader) scriptReason(m *member) string {
	if folder := r.readByScripts(m.ServiceConfig); folder != "" {
		return "its init scripts read " + folder
	}
	script, _ := m.bootstrapScript()
	files := r.initScripts(m.ServiceConfig)
	for _, file := range append(files, script.source) {
		text := m.substitute(smallFile(file))
		for _, role := range ownRoles {
			if createsRole(text, role) && !strings.Contains(strings.ToLower(text), "pg_roles") {
				return "its init scripts create the role " + role + ", which the highly available one has already"
			}
		}
	}
	return ""
}

// listensOn returns the port of a database if it is not the usual one.
func (r *reader) listensOn(kind string, s types.ServiceConfig) string {
	port, usual := "", ""
	switch kind {
	case postgres:
		parameters, _ := postgresOptions(s)
		port, usual = cmp.Or(parameters[portParameter], s.Environment.ToMapping()["PGPORT"]), "5432"
	case redis:
		port, usual = redisSettings(s, r.redisWords(s))["port"], "6379"
	}
	if port == usual {
		return ""
	}
	return port
}

// readByScripts returns a mounted folder that a server's init scripts read. The environment's PostgreSQL has only the
// scripts.
func (r *reader) readByScripts(s types.ServiceConfig) string {
	scripts := r.initScripts(s)
	for _, v := range s.Volumes {
		if v.Type != types.VolumeTypeBind || inInitFolder(v.Target) || strings.HasPrefix(v.Target, "/var/lib/postgresql") {
			continue
		}
		for _, file := range scripts {
			if content, err := confined.ReadFile(file); err == nil && strings.Contains(string(content), v.Target) {
				return v.Target
			}
		}
	}
	return ""
}
