package compose

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
)

// extensions are images with more than the environment's databases.
var extensions = map[string]string{
	"timescaledb": "it needs TimescaleDB", "timescaledb-ha": "it needs TimescaleDB",
	"redis-stack": "it needs Redis Stack", "redis-stack-server": "it needs Redis Stack",
	"redismod": "it needs Redis Stack",
}

// ownReason returns why the environment's database cannot stand in for a server, or "". The members of a cluster made
// by hand usually have an image and ports of their own, which is no reason.
func (r *reader) ownReason(m *member, handMade bool) string {
	s := m.ServiceConfig
	libraries := lastMatch(preload, m.command)
	if m.patroni != nil {
		libraries = cmp.Or(m.patroni.parameters()["shared_preload_libraries"], libraries)
	}
	switch {
	case extensions[imageName(m.base)] != "":
		return extensions[imageName(m.base)]
	case m.dockerfile == "" && s.Build == nil && !knownImage(s.Image) && !handMade:
		return s.Image + " can have more than the official image"
	case addsExtension(m.dockerfile, handMade):
		return "its Dockerfile installs an extension"
	case m.kind == redis && loadsModule.MatchString(m.text):
		return "it loads a module"
	case m.kind == redis && redisCluster.MatchString(m.text):
		return "it is a node of a Redis Cluster"
	case m.patroni != nil && (m.patroni.Citus != nil || strings.Contains(m.all(), "CITUS_GROUP=")):
		return "it needs Citus"
	case m.kind == postgres && !providedLibraries(libraries):
		return "it loads " + libraries
	case r.listensOn(m.kind, s) != "" && !handMade:
		return "it listens on port " + r.listensOn(m.kind, s)
	case r.sharesSocket(m) != "":
		return r.sharesSocket(m) + " mounts the folder of its socket"
	case m.kind == postgres && m.part == leader:
		return cmp.Or(r.initReason(s), r.scriptReason(m))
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

var (
	loadsModule  = regexp.MustCompile(`\bloadmodule\s`)
	redisCluster = regexp.MustCompile(`\bcluster-enabled\s+["']?yes`)
)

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

// owners are those whose images of databases the environment can stand in for. The official ones have none.
var owners = []string{
	"", "library", "bitnami", "bitnamilegacy", "postgis", "pgvector", "ankane", "valkey", "redis", "timescale", "docker",
}

// knownImage reports whether an image is the official one or a well-known equivalent, also from the mirror of a
// registry.
func knownImage(image string) bool {
	parts := strings.Split(image, "/")
	if len(parts) > 1 && strings.ContainsAny(parts[0], ".:") {
		parts = parts[1:]
	}
	return len(parts) == 1 || slices.Contains(owners, parts[len(parts)-2])
}

var (
	// extensionPackage matches packages such as postgresql-17-cron and postgresql16-plpython3, with their last part.
	extensionPackage = regexp.MustCompile(`\bpostgresql-?(?:\d+|\$\{?\w+\}?)?-([a-z][\w.-]*)|\b(postgis|timescaledb)\b`)
	// serverPackage matches the last part of those that add nothing to the server.
	serverPackage = regexp.MustCompile(`^(client|common|contrib|server|dev|libs|repmgr|keyring|archive)`)
	// extensionBuild matches other ways to add an extension or a module.
	extensionBuild = regexp.MustCompile(`(?im)USE_PGXS|\b(pgxn|pgrx|trunk|pig)\s|^\s*(COPY|ADD)\s.*\.(so|control)\b`)
	makeInstall    = regexp.MustCompile(`\bmake\s+(\S+\s+)*?install\b`)
	fromLine       = regexp.MustCompile(`(?im)^\s*FROM\s.*$|https?://\S+`)
)

// addsExtension reports whether a Dockerfile adds to the server itself. Tools and settings do not. The images of
// clusters made by hand often compile tools.
func addsExtension(dockerfile string, handMade bool) bool {
	dockerfile = fromLine.ReplaceAllString(dockerfile, "")
	return extensionBuild.MatchString(dockerfile) || !handMade && makeInstall.MatchString(dockerfile) ||
		slices.ContainsFunc(extensionPackage.FindAllStringSubmatch(dockerfile, -1), func(match []string) bool {
			return !serverPackage.MatchString(match[1])
		})
}

var preload = regexp.MustCompile(`shared_preload_libraries\s*=\s*['"]?([a-z0-9_, ]+)`)

// providedLibraries reports whether the environment's PostgreSQL can load these libraries.
func providedLibraries(list string) bool {
	for name := range strings.SplitSeq(list, ",") {
		if !slices.Contains([]string{"", "pg_stat_statements", "auto_explain"}, strings.TrimSpace(name)) {
			return false
		}
	}
	return true
}
