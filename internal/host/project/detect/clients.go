package detect

import (
	"path"
	"regexp"
	"slices"
)

// clientWords match the clients of PostgreSQL and Redis in a list of dependencies.
type clientWords struct{ postgres, redis *regexp.Regexp }

// clients are the words by which dependency files name clients of PostgreSQL and Redis.
var clients = map[string]clientWords{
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
	"pom.xml":       javaClients, "build.gradle": javaClients, "build.gradle.kts": javaClients, "build.sbt": javaClients,
	".csproj": {regexp.MustCompile(`Npgsql|"Marten`), regexp.MustCompile(`StackExchange\.?Redis`)},
}

var javaClients = clientWords{regexp.MustCompile(`postgresql`), regexp.MustCompile(`jedis|lettuce|redisson|-redis`)}

var pythonClients = clientWords{
	regexp.MustCompile(`(?i)\b(psycopg|asyncpg|pg8000)`), regexp.MustCompile(`(?i)\b(redis|celery\[redis)`),
}

// laravelPostgres matches the setting by which Laravel chooses PostgreSQL.
var laravelPostgres = regexp.MustCompile(`(?m)^DB_CONNECTION=pgsql`)

var prismaPostgres = regexp.MustCompile(`provider\s*=\s*"(postgresql|postgres)"`)

// databases returns which databases the dependency files of a folder name.
func (t *tree) databases(folder string) []string {
	var postgres, redis bool
	for _, name := range t.folders[folder] {
		found := t.clientsIn(folder, name)
		postgres, redis = postgres || slices.Contains(found, "postgres"), redis || slices.Contains(found, "redis")
	}
	for _, file := range t.envFiles(folder) {
		postgres = postgres || laravelPostgres.MatchString(t.read(path.Join(folder, file.name)))
	}
	for _, schema := range []string{"prisma/schema.prisma", "schema.prisma", "db/schema.prisma"} {
		file := path.Join(folder, schema)
		if slices.Contains(t.folders[path.Dir(file)], path.Base(file)) {
			postgres = postgres || prismaPostgres.MatchString(t.read(file))
		}
	}
	return needs(postgres, redis)
}

// clientsIn returns the databases that a file names, if it is a list of dependencies.
func (t *tree) clientsIn(folder, name string) []string {
	words, known := clients[name]
	if path.Ext(name) == ".csproj" {
		words, known = clients[".csproj"], true
	}
	if !known || !t.has(folder, name) {
		return nil
	}
	content := t.read(path.Join(folder, name))
	return needs(words.postgres.MatchString(content), words.redis.MatchString(content))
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
