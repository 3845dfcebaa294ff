package detect

import (
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// Comparison is what a repository has besides the services of its Compose file.
type Comparison struct {
	// Fixes are services that cannot be built as the Compose file says: their Dockerfile has moved, or needs the result
	// of a build that did not run.
	Fixes []Service
	// Missing are the repository's applications, if the Compose file has none of them but their databases and tools.
	Missing []Service
	// Others are files of further applications, which do not run.
	Others []string
}

// Compare compares the applications of the repository with those of a Compose file.
func (f Found) Compare(file string, stack project.Stack) Comparison {
	var c Comparison
	for _, app := range stack.Apps {
		if fix, needed := f.fixBuild(app); needed {
			c.Fixes = append(c.Fixes, fix)
		} else if fix, found := f.fixMoved(app, stack.Apps); found {
			c.Fixes = append(c.Fixes, fix)
		}
	}
	text := f.tree.read(file)
	var missing []Service
	onlyTools := !slices.ContainsFunc(stack.Apps, func(a project.App) bool { return !isTool(a) })
	for _, s := range f.Services {
		if slices.ContainsFunc(stack.Apps, func(a project.App) bool { return f.runs(a, s) }) {
			onlyTools = false
			continue
		}
		// A service that does not run, such as one of an inactive profile, is only in the text.
		if known := s.Path != f.tree.root && strings.Contains(text, filepath.Base(s.Path)); !known {
			missing = append(missing, s)
		}
	}
	if !onlyTools {
		if slices.ContainsFunc(stack.Apps, isPublished) { // it can be any of the missing ones
			return c
		}
		for _, s := range missing {
			name := f.relative(filepath.Join(s.Path, s.Dockerfile))
			if name == "." {
				name = s.Name
			}
			c.Others = append(c.Others, name)
		}
		return c
	}
	var taken []int
	for _, app := range stack.Apps {
		taken = append(taken, app.HostPort)
	}
	publish(missing, taken)
	for i := range missing {
		leadToServices(missing[i].Env, stack)
	}
	c.Missing = missing
	return c
}

// tool matches images that applications use and that are none themselves.
var tool = regexp.MustCompile(`(?i)(^|[/_-])(postgres\w*|postgis|pgvector|timescaledb\S*|mysql|mariadb|percona|` +
	`mongo\w*|redis\S*|valkey|memcached|rabbitmq|\S*kafka\S*|zookeeper|redpanda|nats|elasticsearch|opensearch\S*|kibana|` +
	`minio|mc|localstack|azurite|mailhog|mailpit|maildev|mailcatcher|smtp4dev|inbucket|adminer|pgadmin\d*|phpmyadmin|` +
	`mongo-express|redisinsight|jaeger|all-in-one|zipkin|prometheus|grafana|loki|tempo|otel\S*|opentelemetry\S*|` +
	`clickhouse\S*|cassandra|neo4j|etcd|consul|vault|keycloak|qdrant|weaviate|chroma|milvus|mssql/server|azure-sql-edge|` +
	`couchdb|influxdb|mosquitto|activemq\S*|pulsar|ollama|pgbouncer|traefik|meilisearch|typesense|dynamodb\S*|wiremock|` +
	`mockserver|selenium\S*|selenoid)([:@]|$)`)

// isTool reports whether a service is a database or a tool for development.
func isTool(a project.App) bool { return a.Kind == project.KindImage && tool.MatchString(a.Image) }

// isPublished reports whether a service is an application that was built elsewhere.
func isPublished(a project.App) bool { return a.Kind == project.KindImage && !isTool(a) }

// runs reports whether a service of the Compose file is this application: it is built from the same files, or has its
// sources mounted.
func (f Found) runs(app project.App, s Service) bool {
	folder := s.Path
	if s.module != nil {
		folder = filepath.Join(f.tree.root, s.module.folder)
	}
	if app.Path != "" && (project.Within(app.Path, folder) || project.Within(folder, app.Path)) || app.Name == s.Name {
		return true
	}
	image, _, _ := strings.Cut(path.Base(app.Image), ":")
	if image != "" && (image == filepath.Base(folder) || s.module != nil && slices.Contains(s.module.names, image)) {
		return true // it is published
	}
	return slices.ContainsFunc(app.Volumes(), func(v project.Volume) bool {
		return v.Source != "" && project.Within(v.Source, folder)
	})
}

// fixBuild returns a service with a recipe, if its Dockerfile only copies a jar that nobody has built.
func (f Found) fixBuild(app project.App) (Service, bool) {
	file := path.Join(f.relative(app.Path), filepath.ToSlash(app.Dockerfile))
	for _, r := range f.recipes {
		if app.Kind != project.KindDockerfile || r.file != file || r.module == nil || !needsBuild(r.content) ||
			r.content.Missing(app.Path) == "" {
			continue
		}
		fix := Service{
			App:     project.App{Name: app.Name, Kind: r.module.kind, Env: map[string]string{}},
			Origins: map[string]string{"kind": app.Dockerfile + " needs a jar that is built before"},
		}
		if folder := filepath.Join(f.tree.root, r.module.folder); folder != app.Path {
			fix.Path = folder
		}
		for name, value := range packedEnvironment(f.recipes, r.module) {
			if _, set := app.Env[name]; !set {
				fix.Env[name] = value
			}
		}
		return fix, true
	}
	return Service{}, false
}

// onHost matches addresses of this machine with a port.
var onHost = regexp.MustCompile(`\b(?:localhost|127\.0\.0\.1):(\d+)`)

// leadToServices replaces addresses of this machine in examples by the services that publish their ports here. In the
// environment, localhost is the application itself.
func leadToServices(env map[string]string, stack project.Stack) {
	for _, name := range sortedKeys(env) {
		value := env[name]
		env[name] = onHost.ReplaceAllStringFunc(value, func(address string) string {
			host, port := serviceAt(onHost.FindStringSubmatch(address)[1], stack)
			if host == "" {
				return address
			}
			return fmt.Sprintf("%s:%d", host, port)
		})
		prefix, isHost := strings.CutSuffix(name, "HOST")
		if !isHost || value != "localhost" && value != "127.0.0.1" {
			continue
		}
		if host, port := serviceAt(env[prefix+"PORT"], stack); host != "" {
			env[name], env[prefix+"PORT"] = host, strconv.Itoa(port)
		}
	}
}

// serviceAt returns the host name and the port of the service that publishes a port on this machine, or "".
func serviceAt(published string, stack project.Stack) (host string, port int) {
	number, err := strconv.Atoi(published)
	if err != nil || number == 0 {
		return "", 0
	}
	for _, app := range stack.Apps {
		if app.HostPort == number {
			return app.Name, app.Port
		}
		for _, p := range app.OtherPorts() {
			if p.HostPort == number {
				return app.Name, p.Port
			}
		}
	}
	for usual, d := range map[int]*project.Database{5432: stack.Postgres, 6379: stack.Redis} {
		if d != nil && d.Port == number && len(d.Aliases) > 0 {
			return d.Aliases[0], usual
		}
	}
	for _, p := range stack.PublishedRoutes() {
		if p.HostPort == number {
			return strings.ToLower(p.Service), p.Port
		}
	}
	return "", 0
}

// unsetNote notes which of the variables that an app reads are not set.
func unsetNote(app string, uses []use, env map[string]string) []project.Note {
	var names []string
	var first place
	for _, u := range uses {
		if _, set := env[u.name]; set || slices.Contains(names, u.name) {
			continue
		}
		if len(names) == 0 {
			first = u.place
		}
		names = append(names, u.name)
	}
	if len(names) == 0 {
		return nil
	}
	text := fmt.Sprintf("%s reads variables that nothing sets: %s", app, shorten(names))
	return []project.Note{{File: first.File, Line: first.Line, Text: text}}
}

// shorten joins the first names and counts the others.
func shorten(names []string) string {
	const most = 6
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}
