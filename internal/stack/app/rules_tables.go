package app

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// tableRules recognize databases and tables that do not exist.
var tableRules = []logRule{
	{
		patterns(
			`relation \\?"(?P<table>[^"\\\n]+)\\?" does not exist`,                      // PostgreSQL
			`Table '(?P<table>[^'\n]+)' (?P<other>doesn't) exist`,                       // MySQL
			"The table `(?P<table>[^`\n]+)` does not exist in the current database",     // Prisma
			`(?P<other>no such table): (?P<table>[\w."]+)`,                              // SQLite
			`missing table \[(?P<table>[^\]\n]+)\]`,                                     // Hibernate
			`Could not find table '(?P<table>[^'\n]+)'`,                                 // ActiveRecord
			`(?P<pending>Migrations are pending|You have \d+ unapplied migration\(s\))`, // ActiveRecord, Django
		),
		func(s subject, facts map[string]string) advice {
			a := advice{
				cause:  fmt.Sprintf("the table %s does not exist", strings.Trim(facts["table"], `"`)),
				remedy: s.createTables(),
			}
			switch {
			case facts["pending"] != "":
				a.cause = "it has migrations that were not applied"
			case historyTable.MatchString(facts["table"]):
				return advice{} // the first migration creates it
			case !s.SQL && s.Migration == "" && facts["other"] == "": // initScripts are for PostgreSQL
				a.topic, a.subject = TopicTable, facts["table"]
			}
			return a
		},
	},
	{
		patterns(
			`database \\?"(?P<name>[^"\\\n]+)\\?" does not exist`,
			`Unknown database '(?P<name>[^'\n]+)'`, // MySQL
			"Database `(?P<name>[^`\n]+)` does not exist on the database server",
		),
		func(s subject, facts map[string]string) advice {
			a := advice{
				cause:  fmt.Sprintf("the database %s does not exist", facts["name"]),
				remedy: "name it as POSTGRES_DB in the Compose file, or use the one in PGDATABASE",
			}
			if at := s.place("environment", facts["name"], ""); at != "" {
				a.remedy = fmt.Sprintf("use the name of an existing database in %s, or create this one", at)
			}
			return a
		},
	},
}

// historyTable matches the tables in which tools keep the applied migrations. They look for it before they create it.
var historyTable = regexp.MustCompile(`(?i)(?:schema_migrations|schema_info|ar_internal_metadata|_prisma_migrations|` +
	`alembic_version|flyway_schema_history|django_migrations|databasechangelog(?:lock)?|__EFMigrationsHistory|` +
	`SequelizeMeta|(?:^|[._])migrations)$`)

// migrationTools are commands that create tables. The first one counts whose file is in the sources.
var migrationTools = []struct{ file, command string }{
	{"manage.py", "python manage.py migrate"},
	{"artisan", "php artisan migrate --force"},
	{"bin/rails", "bin/rails db:prepare"},
	{"prisma/migrations", "npx prisma migrate deploy"},
	{"prisma/schema.prisma", "npx prisma db push"},
	{"migrations/alembic.ini", "flask db upgrade"},
	{"alembic.ini", "alembic upgrade head"},
	{"config/packages/doctrine_migrations.yaml", "php bin/console doctrine:migrations:migrate --no-interaction"},
	{"knexfile.js", "npx knex migrate:latest"},
	{".sequelizerc", "npx sequelize-cli db:migrate"},
}

// MigrationCommand returns the command with which a project creates its tables, or "" if it is unknown. exists reports
// whether the project has a file.
func MigrationCommand(exists func(file string) bool) string {
	i := slices.IndexFunc(migrationTools, func(t struct{ file, command string }) bool { return exists(t.file) })
	if i < 0 {
		return ""
	}
	return migrationTools[i].command
}

// frameworks are texts in the log of apps whose sources are unknown.
var frameworks = []struct{ text, command string }{
	{"django.", "python manage.py migrate"},
	{`Illuminate\`, "php artisan migrate --force"},
	{"ActiveRecord::", "bin/rails db:prepare"},
	{"PrismaClient", "npx prisma migrate deploy"},
}

// frameworkCommand returns the command that creates the tables of the framework that the log names, or "".
func frameworkCommand(log []logs.Record) string {
	for _, f := range frameworks {
		if slices.ContainsFunc(log, func(r logs.Record) bool { return strings.Contains(r.Message, f.text) }) {
			return f.command
		}
	}
	return ""
}

// createTables returns the command that applies the app's migrations.
func (s subject) createTables() string {
	if s.SQL {
		return "pawskind db migrate --app " + s.app.Name
	}
	switch {
	case s.Migration == "":
		return "no migration has created it. Run the app's migrations, or let it run them at its start"
	case s.Exec == "":
		return fmt.Sprintf("let the app run this before it starts: %s", s.Migration)
	}
	return s.Exec + " " + s.Migration
}
