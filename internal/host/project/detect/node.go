package detect

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// packageJSON is the part of a package.json that describes an application.
type packageJSON struct {
	Name            string            `json:"name"`
	Main            string            `json:"main"`
	Scripts         map[string]string `json:"scripts"`
	Dependencies    map[string]string `json:"dependencies"`
	DevDependencies map[string]string `json:"devDependencies"`
	// entry is the file that opens a port, in a package without a script that starts it.
	entry string
}

func parsePackage(content string) packageJSON {
	var p packageJSON
	_ = json.Unmarshal([]byte(content), &p) // a broken file describes no application
	return p
}

var (
	// nextCommand matches the scripts of a Next.js application. A library of components has none of them.
	nextCommand = regexp.MustCompile(`\bnext(\s+(dev|build|start)\b|$)`)
	// static matches servers for the development of sites that run in the browser only.
	static = regexp.MustCompile(`react-scripts|react-app-rewired|craco|\bng serve|\bvite\b|vue-cli-service|webpack|` +
		`parcel|gatsby|live-server|http-server|^serve\b`)
	// notServer matches scripts that start several packages, documentation, a compiler or a program for the desktop.
	notServer = regexp.MustCompile(`\b(turbo|lerna|nx|concurrently|docker|docker-compose|tsc|electron|expo|react-native|` +
		`storybook|docusaurus|vitepress|eleventy)\b|` +
		`npm-run-all|run-p\b|--filter|--workspace|yarn workspace|pnpm -r|^echo\b`)
	portOption = regexp.MustCompile(`(?:\s-p|--port|\bPORT)[=\s]\s*(\d{2,5})\b`)
)

// packages reads all package.json files of the tree, by folder.
func (t *tree) packages() map[string]packageJSON {
	packages := map[string]packageJSON{}
	for _, folder := range t.names {
		if t.has(folder, "package.json") {
			p := parsePackage(t.read(path.Join(folder, "package.json")))
			p.entry = t.nodeEntry(folder, p)
			packages[folder] = p
		}
	}
	return packages
}

// kind returns the kind of the application, or an empty string if the package is no server.
func (p packageJSON) kind() string {
	start := p.start()
	if _, next := p.Dependencies["next"]; next || p.DevDependencies["next"] != "" {
		for _, script := range p.Scripts {
			if nextCommand.MatchString(script) {
				return project.KindNextJS
			}
		}
	}
	if p.devServer() != nil {
		return project.KindNode
	}
	if start == "" || notServer.MatchString(start) || static.MatchString(start) {
		return ""
	}
	return project.KindNode
}

// isSite reports whether the package is a site that runs in the browser only.
func (p packageJSON) isSite() bool {
	start := p.start()
	return p.kind() == "" && !notServer.MatchString(start) &&
		(static.MatchString(start) || start == "" && static.MatchString(p.Scripts["dev"]))
}

// port returns the port that the scripts set.
func (p packageJSON) port() int {
	match := portOption.FindStringSubmatch(p.start())
	if match == nil {
		return 0
	}
	port, _ := strconv.Atoi(match[1])
	return port
}

// clients are the words by which dependency files name clients of PostgreSQL and Redis.
var clients = map[string]struct{ postgres, redis *regexp.Regexp }{
	"package.json": {
		regexp.MustCompile(`"(pg|pg-promise|postgres|slonik|@vercel/postgres|@prisma/adapter-pg)"\s*:`),
		regexp.MustCompile(`"(redis|ioredis|@redis/client|bull|bullmq|bee-queue|connect-redis)"\s*:`),
	},
	"requirements.txt": pythonClients, "pyproject.toml": pythonClients,
	"Pipfile": pythonClients, "setup.py": pythonClients,
	"go.mod": {regexp.MustCompile(`jackc/pgx|lib/pq\b`), regexp.MustCompile(`go-redis|redigo|rueidis`)},
	"Gemfile": {
		regexp.MustCompile(`(?m)^\s*gem\s+["']pg["']`), regexp.MustCompile(`(?m)^\s*gem\s+["'](redis|sidekiq)["']`),
	},
	"composer.json": {regexp.MustCompile(`ext-(pdo_)?pgsql`), regexp.MustCompile(`predis|ext-redis`)},
	"Cargo.toml":    {regexp.MustCompile(`postgres`), regexp.MustCompile(`(?m)^\s*(deadpool-)?redis\b`)},
	"mix.exs":       {regexp.MustCompile(`:postgrex`), regexp.MustCompile(`:redix`)},
}

var pythonClients = struct{ postgres, redis *regexp.Regexp }{
	regexp.MustCompile(`(?i)\b(psycopg|asyncpg|pg8000)`), regexp.MustCompile(`(?i)\b(redis|celery\[redis)`),
}

// laravelPostgres matches the setting by which Laravel chooses PostgreSQL.
var laravelPostgres = regexp.MustCompile(`(?m)^DB_CONNECTION=pgsql`)

var prismaPostgres = regexp.MustCompile(`provider\s*=\s*"(postgresql|postgres)"`)

// databases returns which databases the dependency files of a folder name.
func (t *tree) databases(folder string) []string {
	var postgres, redis bool
	for name, words := range clients {
		if !t.has(folder, name) {
			continue
		}
		content := t.read(path.Join(folder, name))
		postgres = postgres || words.postgres.MatchString(content)
		redis = redis || words.redis.MatchString(content)
	}
	for _, name := range exampleFiles {
		postgres = postgres || t.has(folder, name) && laravelPostgres.MatchString(t.read(path.Join(folder, name)))
	}
	for _, schema := range []string{"prisma/schema.prisma", "schema.prisma", "db/schema.prisma"} {
		file := path.Join(folder, schema)
		if slices.Contains(t.folders[path.Dir(file)], path.Base(file)) {
			postgres = postgres || prismaPostgres.MatchString(t.read(file))
		}
	}
	for _, name := range t.folders[folder] {
		if strings.HasSuffix(name, ".csproj") {
			content := t.read(path.Join(folder, name))
			postgres = postgres || strings.Contains(content, "Npgsql")
			redis = redis || strings.Contains(content, "StackExchange.Redis")
		}
	}
	return needs(postgres, redis)
}

// needs returns the names of the databases.
func needs(postgres, redis bool) []string {
	var names []string
	if postgres {
		names = append(names, "postgres")
	}
	if redis {
		names = append(names, "redis")
	}
	return names
}
