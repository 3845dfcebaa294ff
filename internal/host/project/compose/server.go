package compose

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kballard/go-shellquote"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/member/serverimage"
)

// server returns the server of a member.
func (r *reader) server(m *member, handMade bool) project.Server {
	name := imageName(m.base)
	s := project.Server{
		Product: serverimage.PostgreSQL, Source: m.base, Base: m.base, Needs: m.needs(handMade),
		Vector: name == "pgvector", OwnCommand: len(m.Command)+len(m.Entrypoint) > 0,
	}
	if m.kind == redis {
		s.Product, s.Release, s.Modules = serverimage.Redis, releaseOf(m.base), r.modules(m)
		if strings.Contains(m.base, "valkey") || databases[name] == "" && strings.Contains(m.text, "valkey-server") {
			s.Product = serverimage.Valkey
		}
		major, _ := strconv.Atoi(m.version())
		s.Bundled = name == "redis" && (major == 0 || major >= 8)
	}
	image := project.App{
		Name: r.apps[m.Name], Kind: project.KindImage, Image: m.base, Container: &project.Container{},
	}
	switch builder := cmp.Or(r.builderOf(m.ServiceConfig), &m.ServiceConfig); {
	case handMade: // its own image adds what the environment has
		s.OwnCommand = true
		if databases[name] != m.kind || clusterImage.MatchString(name) || !knownImage(m.base) {
			return s
		}
	case builder.Build != nil:
		image.Image, s.Source = "", "its Dockerfile"
		if builder.Build.DockerfileInline == "" {
			s.Source = r.relative(dockerfilePath(builder.Build))
		}
		r.build(&image, *builder)
	}
	s.Image = &image
	return s
}

// clusterImage matches the names of images that bring their own way to be highly available.
var clusterImage = regexp.MustCompile(`spilo|patroni|repmgr|sentinel`)

var releaseTag = regexp.MustCompile(`:v?(\d+(?:\.\d+)?)`)

// releaseOf returns the first two numbers of an image's tag.
func releaseOf(image string) string {
	name, _, _ := strings.Cut(path.Base(image), "@")
	return lastMatch(releaseTag, name)
}

// bundles are images with more than pawskind's own packages.
var bundles = map[string]string{
	"timescaledb": "TimescaleDB", "timescaledb-ha": "TimescaleDB", "redis-stack": "the modules of Redis Stack",
	"redis-stack-server": "the modules of Redis Stack", "redismod": "the modules of Redis Stack",
	"valkey-bundle": "the modules of its bundle",
}

// needs returns what only a server's own image has, or "". The members of a cluster made by hand usually have an image
// of their own for other reasons.
func (m *member) needs(handMade bool) string {
	libraries := lastMatch(preload, m.command)
	if m.patroni != nil {
		libraries = cmp.Or(m.patroni.parameters()["shared_preload_libraries"], libraries)
	}
	switch {
	case bundles[imageName(m.base)] != "":
		return bundles[imageName(m.base)]
	case addsExtension(m.dockerfile, handMade):
		return "the extensions of its Dockerfile"
	case m.kind == redis && loadsModule.MatchString(m.text):
		return "its modules"
	case m.kind == postgres && !providedLibraries(libraries):
		return libraries
	case !handMade && !knownImage(m.base):
		return "what " + m.base + " adds to the official image"
	}
	return ""
}

var (
	loadsModule = regexp.MustCompile(`\bloadmodule\s`)
	moduleLine  = regexp.MustCompile(`(?m)^\s*loadmodule\s+(.+)$`)
)

// modules returns the modules that a server's command and its settings file load.
func (r *reader) modules(m *member) (list [][]string) {
	for _, file := range m.files {
		for _, match := range moduleLine.FindAllStringSubmatch(file, -1) {
			if words, err := shellquote.Split(match[1]); err == nil && len(words) > 0 {
				list = append(list, words)
			}
		}
	}
	words := r.redisWords(m.ServiceConfig)
	for i, word := range words {
		if word != "--loadmodule" {
			continue
		}
		rest := append(slices.Clone(words[i+1:]), "--")
		end := slices.IndexFunc(rest, func(word string) bool { return strings.HasPrefix(word, "--") })
		if module := strings.Fields(strings.Join(rest[:end], " ")); len(module) > 0 {
			list = append(list, module)
		}
	}
	return list
}

// owners are those whose images of databases have nothing that pawskind's own packages lack, unless they are bundles.
// The official ones have none.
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

var preload = regexp.MustCompile(`shared_preload_libraries\s*=\s*['"]?([\w.$/-]+(?: *, *[\w.$/-]+)*)`)

// contrib are the libraries of every PostgreSQL that are loaded at its start.
var contrib = []string{"", "pg_stat_statements", "auto_explain", "pg_prewarm", "auth_delay", "passwordcheck"}

// providedLibraries reports whether pawskind's own packages have these libraries.
func providedLibraries(list string) bool {
	for name := range strings.SplitSeq(list, ",") {
		if !slices.Contains(contrib, strings.TrimSpace(name)) {
			return false
		}
	}
	return true
}
