package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// ruleCase is a log with the first cause that it shows; none if want is empty.
type ruleCase struct{ log, want string }

func checkRules(t *testing.T, s Symptoms, cases map[string]ruleCase) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			s.Log = logged(0, c.log)
			s.Now = now
			found := Diagnose(shop, s)
			if c.want == "" {
				require.Empty(t, found)
				return
			}
			require.NotEmpty(t, found)
			require.Equal(t, c.want, found[0].String())
		})
	}
}

func TestFileRules(t *testing.T) {
	const readOnly = "it writes to %, which is read-only: add # to writable of shop in pawskind.yaml"
	cases := map[string]ruleCase{}
	for _, c := range []struct{ name, log, path, folder string }{
		{"Logback", "java.io.FileNotFoundException: /logs/app.log (Read-only file system)", "/logs/app.log", "/logs"},
		{"Node", "Error: EROFS: read-only file system, mkdir '/app/uploads'", "/app/uploads", "/app/uploads"},
		{"Node without rights", "EACCES: permission denied, open '/app/yarn-error.log'", "/app/yarn-error.log", "/app"},
		{"shell", "mkdir: cannot create directory '/data': Permission denied", "/data", "/data"},
		{"touch", "touch: cannot touch '/app/tmp/setup.lock': Permission denied", "/app/tmp/setup.lock", "/app/tmp"},
		{"Go", "open /data/shop: permission denied", "/data/shop", "/data/shop"},
		{"Python", "PermissionError: [Errno 13] Permission denied: '/data/x.db'", "/data/x.db", "/data"},
		{
			"nginx", `nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)`,
			"/var/cache/nginx/client_temp", "/var/cache/nginx/client_temp",
		},
		{
			"Ruby", "fileutils.rb:402:in `mkdir': Permission denied @ dir_s_mkdir - /rails/tmp/sockets (Errno::EACCES)",
			"/rails/tmp/sockets", "/rails/tmp/sockets",
		},
		{
			"Laravel", `The stream or file "/var/www/storage/logs/laravel.log" could not be opened in append mode: ` +
				"Failed to open stream: Permission denied",
			"/var/www/storage/logs/laravel.log", "/var/www/storage/logs",
		},
		{
			"PHP", "file_put_contents(/var/www/cache/x.php): failed to open stream: Permission denied",
			"/var/www/cache/x.php", "/var/www/cache",
		},
		{
			".NET", "Unhandled exception. System.UnauthorizedAccessException: Access to the path '/app/uploads' is denied.",
			"/app/uploads", "/app/uploads",
		},
	} {
		cases[c.name] = ruleCase{c.log, strings.NewReplacer("%", c.path, "#", c.folder).Replace(readOnly)}
	}
	cases["nginx without IPv6"] = ruleCase{
		"10-listen-on-ipv6-by-default.sh: info: can not modify /etc/nginx/conf.d/default.conf (read-only file system?)", "",
	}
	const script = "./entrypoint.sh is not executable: run chmod +x for it, and start shop again: pawskind up"
	cases["a script"] = ruleCase{"/bin/sh: 1: ./entrypoint.sh: Permission denied", script}
	cases["a script that the engine starts"] = ruleCase{`exec: "./entrypoint.sh": permission denied: unknown`, script}
	cases["a file of the kernel"] = ruleCase{"Access to the path '/proc/1/map_files' is denied.", ""}
	cases["SQLite"] = ruleCase{
		"django.db.utils.OperationalError: attempt to write a readonly database",
		"it cannot write its SQLite database: " +
			"add the folder of the database to writable of shop in pawskind.yaml",
	}
	checkRules(t, Symptoms{}, cases)
	compose := Symptoms{WritableRoot: true, Project: Project{Place: places(map[string]string{"/data": "compose.yml:9"})}}
	checkRules(t, compose, map[string]ruleCase{"a mounted folder": {
		"open /data/x.db: permission denied",
		"it runs as user 1000, which cannot write to /data/x.db: make user 1000 the owner of the folder that is mounted " +
			"at /data (compose.yml:9): sudo chown -R 1000 FOLDER",
	}})
}

// places returns the lines of a Compose file.
func places(lines map[string]string) func(key, text string) string {
	return func(_, text string) string { return lines[text] }
}

func TestSettingRules(t *testing.T) {
	unset := func(name string) string {
		return "the variable " + name + " has no value: set " + name + " in env of shop in pawskind.yaml"
	}
	checkRules(t, Symptoms{}, map[string]ruleCase{
		"Prisma":   {"error: Environment variable not found: DATABASE_URL.", unset("DATABASE_URL")},
		"Django":   {"ImproperlyConfigured: Set the DATABASE_URL environment variable", unset("DATABASE_URL")},
		"Python":   {"KeyError: 'SMTP_HOST'", unset("SMTP_HOST")},
		"a dict":   {"KeyError: 'name'", ""},
		"a header": {"KeyError: 'HTTP_REFERER'", ""},
		"Ruby":     {`key not found: "SMTP_HOST" (KeyError)`, unset("SMTP_HOST")},
		"Laravel":  {"No application encryption key has been specified.", unset("APP_KEY")},
		"Spring": {
			`IllegalArgumentException: Could not resolve placeholder 'MAIL_KEY' in value "${MAIL_KEY}"`, unset("MAIL_KEY"),
		},
		"an app's own check":   {`Error: DATABASE_URL environment variable is not set`, unset("DATABASE_URL")},
		"an optional variable": {"REDIS_URL is not set, using memory", ""},
		"Node module": {
			"Error: Cannot find module 'express'",
			"its image lacks express: add it to the dependencies of shop, then run pawskind rebuild shop",
		},
		"Node file": {
			"Error: Cannot find module '/app/dist/main.js'",
			"its image lacks /app/dist/main.js: check that the image gets this file, for example with COPY in the " +
				"Dockerfile, then run pawskind rebuild shop",
		},
		"Python module": {
			"ModuleNotFoundError: No module named 'psycopg2'",
			"its image lacks psycopg2: add it to the dependencies of shop, then run pawskind rebuild shop",
		},
	})
}

func TestTableRules(t *testing.T) {
	const users = "the table users does not exist: "
	const unknown = "no migration has created it. Run the app's migrations, or let it run them at its start"
	checkRules(t, Symptoms{}, map[string]ruleCase{
		"PostgreSQL": {`ERROR: relation "users" does not exist at character 15`, users + unknown},
		"JSON":       {`{"level":"error","msg":"pq: relation \"users\" does not exist"}`, users + unknown},
		"MySQL":      {"Table 'shop.users' doesn't exist", "the table shop.users does not exist: " + unknown},
		"SQLite":     {"sqlite3.OperationalError: no such table: users", users + unknown},
		"Hibernate":  {"Schema-validation: missing table [users]", users + unknown},
		"Hibernate's drop": {
			`Error executing DDL "alter table users drop constraint x": relation "users" does not exist`, "",
		},
		"a history table": {`42P01: relation "__EFMigrationsHistory" does not exist`, ""},
		"Prisma": {
			"⨯ Error [PrismaClientKnownRequestError]: \nInvalid `prisma.user.findUnique()` invocation:\n\n\n" +
				"The table `public.user` does not exist in the current database.\n",
			"the table public.user does not exist: let the app run this before it starts: npx prisma migrate deploy",
		},
	})
	running := Symptoms{Project: Project{Exec: "kubectl exec deploy/shop --"}}
	checkRules(t, running, map[string]ruleCase{
		"Django": {
			"django.db.utils.ProgrammingError: relation \"users\" does not exist\nLINE 1: SELECT",
			users + "kubectl exec deploy/shop -- python manage.py migrate",
		},
		"Rails": {
			"ActiveRecord::StatementInvalid (PG::UndefinedTable: ERROR:  relation \"users\" does not exist",
			users + "kubectl exec deploy/shop -- bin/rails db:prepare",
		},
		"pending": {
			"ActiveRecord::PendingMigrationError (Migrations are pending. To resolve this issue, run:",
			"it has migrations that were not applied: kubectl exec deploy/shop -- bin/rails db:prepare",
		},
		"Laravel": {
			"Illuminate\\Database\\QueryException\nSQLSTATE[42S02]: Base table or view not found: 1146 " +
				"Table 'demo.users' doesn't exist (SQL: select * from `users`)",
			"the table demo.users does not exist: kubectl exec deploy/shop -- php artisan migrate --force",
		},
	})
	running.Migration = "alembic upgrade head"
	checkRules(t, running, map[string]ruleCase{"a known tool": {
		`relation "users" does not exist`, users + "kubectl exec deploy/shop -- alembic upgrade head",
	}})
	running.SQL = true
	checkRules(t, running, map[string]ruleCase{
		"SQL files": {`relation "users" does not exist`, users + "pawskind db migrate --app shop"},
	})
	checkRules(t, Symptoms{}, map[string]ruleCase{
		"no database": {
			`FATAL:  database "shop" does not exist`,
			"the database shop does not exist: name it as POSTGRES_DB in the Compose file, or use the one in PGDATABASE",
		},
	})
}

func TestMigrationCommand(t *testing.T) {
	has := func(files ...string) func(string) bool {
		return func(file string) bool { return strings.Contains(strings.Join(files, " "), file) }
	}
	require.Equal(t, "npx prisma migrate deploy", MigrationCommand(has("prisma/schema.prisma", "prisma/migrations")))
	require.Equal(t, "npx prisma db push", MigrationCommand(has("prisma/schema.prisma")))
	require.Empty(t, MigrationCommand(has("main.go")))
}

func TestLoginRules(t *testing.T) {
	const postgres = "PostgreSQL does not accept the login of app: " +
		"use the user and password of the Compose file, or the variables PGUSER and PGPASSWORD"
	const redis = "Redis requires another login: use the variables REDIS_USERNAME and REDIS_PASSWORD"
	other := func(server string) string {
		return server + " does not accept the app's login: use the user and password of the " + server +
			" service in env of shop in pawskind.yaml. A password that was changed later has no effect on existing data"
	}
	checkRules(t, Symptoms{}, map[string]ruleCase{
		"libpq": {
			`connection to server at "db" (10.96.0.7), port 5432 failed: FATAL:  password authentication failed for user "app"`,
			postgres,
		},
		"Npgsql": {`28P01: password authentication failed for user "app"`, postgres},
		"Prisma": {
			"Authentication failed against database server at `db`, the provided database credentials for `app` are not valid.",
			postgres,
		},
		"no password": {
			"Error: SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a string",
			"it connects to PostgreSQL without a password: " +
				"set the password of the database in env of shop in pawskind.yaml",
		},
		"ioredis":  {"ReplyError: NOAUTH Authentication required.", redis},
		"redis-py": {"WRONGPASS invalid username-password pair or user is disabled.", redis},
		"MySQL": {
			"mysqli::__construct(): (HY000/1045): Access denied for user 'root'@'172.18.0.3' (using password: YES)",
			other("MySQL"),
		},
		"PostgreSQL's own log": {
			"2026-12-20 17:00:00.000 UTC [1] LOG:  database system is ready to accept connections\n" +
				`2026-12-20 17:00:10.000 UTC [33] FATAL:  role "root" does not exist`, "",
		},
		"MySQL's own log": {
			"2018-09-07T06:26:23.117937Z 2 [Note] Access denied for user 'root'@'172.18.0.3' (using password: YES)", "",
		},
		"Mongoose": {"MongoServerError: Authentication failed.", other("MongoDB")},
		"PyMongo":  {"pymongo.errors.OperationFailure: Authentication failed., full error: {'ok': 0.0}", other("MongoDB")},
		"pika": {
			"pika.exceptions.ProbableAuthenticationError: (403, 'ACCESS_REFUSED - Login was refused using " +
				"authentication mechanism PLAIN. For details see the broker logfile.')",
			other("RabbitMQ"),
		},
	})
	compose := Symptoms{Project: Project{Place: places(map[string]string{"app": "compose.yml:7"})}}
	checkRules(t, compose, map[string]ruleCase{"Compose": {
		`password authentication failed for user "app"`,
		"PostgreSQL does not accept the login of app: " +
			"use the user and password of the database's service in compose.yml:7",
	}})
}
