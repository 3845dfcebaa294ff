package detect

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/dockerfile"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/yamltree"
)

// tool matches images that applications use and that are none themselves.
var tool = regexp.MustCompile(`(?i)(^|[/_-])(postgres\w*|postgis|pgvector|timescaledb\S*|mysql|mariadb|percona|` +
	`mongo\w*|redis\S*|valkey|memcached|rabbitmq|\S*kafka\S*|zookeeper|redpanda|nats|elasticsearch|opensearch\S*|kibana|` +
	`minio|mc|localstack|azurite|mailhog|mailpit|maildev|mailcatcher|smtp4dev|inbucket|adminer\w*|pgadmin\d*|` +
	`mongo-express|redisinsight|jaeger|all-in-one|zipkin|prometheus|grafana|loki|tempo|otel\S*|opentelemetry\S*|` +
	`clickhouse\S*|cassandra|neo4j|etcd|consul|vault|keycloak|qdrant|weaviate|chroma|milvus|mssql/server|azure-sql-edge|` +
	`couchdb|influxdb|mosquitto|activemq\S*|pulsar|ollama|pgbouncer|traefik|meilisearch|typesense|dynamodb\S*|wiremock|` +
	`phpmyadmin|dbgate|cloudbeaver|flower|asynqmon|bull-?board|` +
	`mockserver|toxiproxy|umami|metabase|pgweb|[\w-]*exporter|selenium\S*|selenoid)([:@]|$)`)

// usualAppName matches the names that a Compose file gives to the project's own application.
var usualAppName = regexp.MustCompile(`^(web|app|api|server|backend|frontend|worker)$`)

// isTool reports whether a service is a known database or tool for development. An unknown image can be one, too.
func isTool(a project.App) bool { return a.Kind == project.KindImage && tool.MatchString(a.Image) }

// isBuiltApp reports whether a service is built from the project's files, and not on the image of a tool.
func (f Found) isBuiltApp(app project.App) bool {
	if app.Kind == project.KindImage {
		return false
	}
	stage, _ := f.dockerfileOf(app).Find(app.Target)
	return !tool.MatchString(stage.Base)
}

// dockerfileOf returns the Dockerfile of a service. It is empty if the file does not exist.
func (f Found) dockerfileOf(app project.App) dockerfile.File {
	file := f.relative(filepath.Join(app.Path, cmp.Or(app.Dockerfile, "Dockerfile")))
	if app.DockerfileText != "" || strings.HasPrefix(file, "..") {
		return dockerfile.Parse(app.DockerfileText)
	}
	return dockerfile.Parse(f.tree.read(file))
}

// canBeApp reports whether a finished image shows a sign of being the project's application: it uses a database or
// the file has none, or it has a usual name, or the port of a server in the sources.
func (f Found) canBeApp(app project.App, stack project.Stack) bool {
	if app.Kind != project.KindImage || isTool(app) {
		return false
	}
	hosts := stack.DatabaseHosts()
	for _, other := range stack.Apps {
		if stack.Postgres == nil && isTool(other) { // its database can be a service
			hosts = append(hosts, other.Name)
		}
	}
	for _, text := range app.Env {
		words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return strings.ContainsRune("@:/=;, ", r) })
		if slices.ContainsFunc(words, func(word string) bool { return slices.Contains(hosts, word) }) {
			return true
		}
	}
	usesDatabase := slices.Contains(app.DependsOn, naming.Postgres) || slices.Contains(app.DependsOn, naming.Redis)
	if stack.Postgres == nil {
		usesDatabase = len(app.DependsOn) > 0 || stack.Redis == nil && !slices.ContainsFunc(stack.Apps, isTool)
	}
	return usesDatabase || usualAppName.MatchString(app.Name) ||
		slices.ContainsFunc(f.found, func(s Service) bool { return s.Port > 0 && s.Port == app.Port })
}

// runs reports whether a service of the Compose file is this application: it has its name, is built from its files, or
// has its sources mounted.
func (f Found) runs(app project.App, s Service) bool {
	folder := filepath.Join(f.tree.root, f.folderOf(s))
	image, _, _ := strings.Cut(path.Base(app.Image), ":")
	if app.Image != "" && (image == filepath.Base(folder) || s.module != nil && slices.Contains(s.module.names, image)) {
		return true // it is published
	}
	if isTool(app) {
		return false
	}
	mounted := slices.ContainsFunc(app.Volumes(), func(v project.Volume) bool {
		return v.Source != "" && project.Within(v.Source, folder)
	})
	return app.Name == s.Name || mounted || app.Path != "" && f.isBuiltFrom(app, s, folder)
}

// isBuiltFrom reports whether the build of a service takes the sources of an application in a folder.
func (f Found) isBuiltFrom(app project.App, s Service, folder string) bool {
	if s.recipe != nil && filepath.Join(app.Path, app.Dockerfile) == filepath.Join(s.Path, s.Dockerfile) {
		return true
	}
	if !f.isBuiltApp(app) {
		return false
	}
	if !project.Within(app.Path, folder) {
		// A context below the application has its sources, as src has, or only the files of another image.
		return project.Within(folder, app.Path) && s.sources != nil &&
			len(f.tree.below(f.relative(app.Path), extensions[s.sources.kind]...)) > 0 &&
			!slices.ContainsFunc(f.found, func(other Service) bool { return other.Path == app.Path })
	}
	sources := f.dockerfileOf(app).Sources()
	return len(sources) == 0 || slices.ContainsFunc(sources, func(source string) bool {
		copied := filepath.Join(app.Path, source)
		return strings.Contains(source, "$") || strings.HasPrefix(source, "*") || project.Within(copied, folder) ||
			project.Within(folder, copied)
	})
}

// inactiveServices returns the services of a Compose file that would be built, but do not run.
func (f Found) inactiveServices(file string, stack project.Stack) (apps []project.App) {
	root, _ := f.tree.parseCompose(file)
	for name, service := range yamltree.Pairs(yamltree.Get(root, "services")) {
		app := project.App{Name: project.ValidName(name), Kind: project.KindDockerfile}
		build := yamltree.Get(service, "build")
		if build == nil || slices.ContainsFunc(stack.Apps, func(a project.App) bool { return a.Name == app.Name }) {
			continue
		}
		context := cmp.Or(yamltree.Text(build), yamltree.Text(yamltree.Get(build, "context")))
		app.Path = filepath.Join(f.tree.root, path.Dir(file), context)
		app.Dockerfile = cmp.Or(yamltree.Text(yamltree.Get(build, "dockerfile")), "Dockerfile")
		app.Target = yamltree.Text(yamltree.Get(build, "target"))
		apps = append(apps, app)
	}
	return apps
}

// isOneOfSeveral reports whether services build several targets of a Dockerfile whose last stage opens no port. That
// stage need not be the server.
func (f Found) isOneOfSeveral(s Service, services []project.App) bool {
	targets := map[string]bool{}
	for _, app := range services {
		if f.runs(app, s) {
			targets[app.Target] = true
		}
	}
	return s.recipe != nil && s.Port == 0 && len(targets) > 1
}
