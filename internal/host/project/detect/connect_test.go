package detect

import (
	"cmp"
	"fmt"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

// toolStack is a Compose file with only databases and tools.
var toolStack = project.Stack{
	Apps: []project.App{
		{Name: "mail", Kind: project.KindImage, Image: "mailpit", Port: 1025, HostPort: 2525},
		{Name: "memory", Kind: project.KindImage, Image: "memcached"},
		{
			Name: "s3", Kind: project.KindImage, Image: "minio",
			Container: &project.Container{Ports: []project.Port{{Port: 9000, HostPort: 9001}}},
		},
	},
	Postgres: &project.Database{Aliases: []string{"db"}, User: "shop", Password: "sesame", Port: 5544},
	Redis:    &project.Database{Aliases: []string{"cache"}, Port: 6390},
}

const (
	pgLogin = "$(PGUSER):$(PGPASSWORD)@$(PGHOST):$(PGPORT)/$(PGDATABASE)"
	webSDK  = `<Project Sdk="Microsoft.NET.Sdk.Web">`
)

type files = map[string]string

// Sources of the smallest server of a kind.
var (
	nodeApp   = files{"package.json": server}
	pythonApp = files{"requirements.txt": "", "main.py": fastapi}
	goApp     = files{"go.mod": "module shop", "main.go": goMain}
	railsApp  = files{"Gemfile": "gem 'rails'", "config/application.rb": ""}
	springApp = files{"pom.xml": springPOM, "src/main/java/Main.java": springMainClass}
)

// beside returns the comparison of an app with more files and toolStack.
func beside(t *testing.T, app, more files) Comparison {
	t.Helper()
	all := files{}
	maps.Copy(all, app)
	maps.Copy(all, more)
	found, _ := find(t, all)
	c := found.Compare("compose.yaml", toolStack)
	require.NotEmpty(t, c.Missing)
	return c
}

func TestCompare_GivesAppsTheirSettings(t *testing.T) {
	for name, test := range map[string]struct{ app, more, want files }{
		"an example with addresses of this machine": {
			nodeApp, files{
				"a.js": "const { SMTP_HOST, SMTP_PORT, S3_URL, APP_URL, STORE, JOBS, NEXT_PUBLIC_S3 } = process.env",
				".example.env": "SMTP_HOST=localhost\nSMTP_PORT=2525\nS3_URL=http://localhost:9001/a\n" +
					"APP_URL=http://localhost:3000\n" +
					"STORE=postgres://u:p@127.0.0.1:5544/shop?sslmode=disable&pool=3\nJOBS=redis://localhost:6390/2\n" +
					"NEXT_PUBLIC_S3=http://localhost:9001\n",
			}, files{
				"SMTP_HOST": "mail", "SMTP_PORT": "1025", "S3_URL": "http://s3:9000/a", "APP_URL": "http://localhost:3000",
				"STORE": "postgres://" + pgLogin + "?pool=3", "JOBS": "redis://$(REDIS_HOST):$(REDIS_PORT)/2",
				"NEXT_PUBLIC_S3": "http://localhost:9001",
			},
		},
		"the developer's own file, whose values are not copied": {
			pythonApp, files{
				"a.py": "load_dotenv()\nos.environ['TOKEN']\nos.environ['DATABASE_URL']",
				".env": "TOKEN=hunter2\nDATABASE_URL=postgresql+asyncpg://me:hunter2@production.example.com/shop\n",
			}, files{"DATABASE_URL": "postgresql+asyncpg://" + pgLogin},
		},
		"defaults in the code": {
			goApp, files{"a.go": `a := env.String("DB_ADDR", "host=localhost port=5544 user=a connect_timeout=3")` + "\n" +
				"type c struct { A string `env:\"QUEUE\" envDefault:\"localhost:6390\"` }\n" +
				`b := getEnv("LISTEN_ADDR", "127.0.0.1:9000")`,
			}, files{
				"DB_ADDR":     fmt.Sprintf(libpqPairs, "$(PGDATABASE)") + " connect_timeout=3",
				"QUEUE":       "$(REDIS_HOST):$(REDIS_PORT)",
				"LISTEN_ADDR": "0.0.0.0:$(PORT)",
			},
		},
		"fields of pydantic with a prefix": {
			pythonApp, files{"a.py": "class S(BaseSettings):\n    model_config = Dict(env_prefix='shop_')\n" +
				"    db_host: str = 'localhost'\n    db_user: str = 'me'\n",
			}, files{"SHOP_DB_HOST": "$(PGHOST)", "SHOP_DB_USER": "$(PGUSER)"},
		},
		"a password for Redis without a user": {
			nodeApp, files{"a.js": "new Redis({password: process.env.REDIS_PASSWORD})"},
			files{"REDIS_USERNAME": "default", "REDIS_PASSWORD": project.ComposeRedisPassword},
		},
		"properties of Spring Boot": {
			springApp, files{"src/main/resources/application.properties": "spring.mail.host=localhost\nspring.mail.port=2525\n"},
			files{"SPRING_MAIL_HOST": "mail", "SPRING_MAIL_PORT": "1025"},
		},
		"settings of .NET": {
			files{"Api/Api.csproj": webSDK + `<ProjectReference Include="..\Data\Data.csproj" />`, "Data/Data.csproj": "Npgsql"},
			files{
				"Data/A.cs":            `c.GetConnectionString("Reports")`,
				"Api/appsettings.json": `{"ConnectionStrings": {"Shop": ""}, "Files": {"Url": "http://localhost:9001"}}`,
				"Api/appsettings.Development.json": "\ufeff{ // local\n\t\"ConnectionStrings\": {\"Redis\": \"localhost:6390\",\n" +
					`"Shop": "Server=localhost; Port=5544;User Id=a;Password=b;Maximum Pool Size=5",}}`,
			}, files{
				"ASPNETCORE_ENVIRONMENT": "Development", "Files__Url": "http://s3:9000",
				"ConnectionStrings__Redis":   "$(REDIS_HOST):$(REDIS_PORT)",
				"ConnectionStrings__Reports": fmt.Sprintf(npgsqlPairs, "$(PGDATABASE)"),
				"ConnectionStrings__Shop":    fmt.Sprintf(npgsqlPairs, "$(PGDATABASE)") + ";Maximum Pool Size=5",
			},
		},
		"a loopback host to listen on, and one for the browser": {
			goApp, files{
				"a.go":         `os.Getenv("HTTP_URL"); os.Getenv("COOKIE_DOMAIN")`,
				".env.example": "HTTP_URL=127.0.0.1\nCOOKIE_DOMAIN=localhost\n",
			}, files{"HTTP_URL": "0.0.0.0", "COOKIE_DOMAIN": "localhost"},
		},
		"an address to listen on without a host": {
			goApp, files{"a.go": `os.Getenv("ADDR"); os.Getenv("PORT")`, ".env.example": "ADDR=:9000\nPORT=:9000\n"},
			files{"ADDR": ":$(PORT)", "PORT": ":9000"},
		},
		"the profile of dotnet run": {
			files{"Api.csproj": webSDK}, files{"Properties/launchSettings.json": `{"ASPNETCORE_ENVIRONMENT": "Development"}`},
			files{"ASPNETCORE_ENVIRONMENT": "Development"},
		},
		"the settings of manage.py, with those that they include": {
			files{"requirements.txt": "", "manage.py": `import django; f("DJANGO_SETTINGS_MODULE", "shop.settings.dev")`},
			files{
				"shop/wsgi.py":          `f("DJANGO_SETTINGS_MODULE", "shop.settings.live")`,
				"shop/settings/dev.py":  "from .test import *\nPOLICY['img-src'].append('localhost:9001')\n",
				"shop/settings/test.py": "os.getenv('S3_HOST', 'localhost:9001')",
			}, files{"DJANGO_SETTINGS_MODULE": "shop.settings.dev", "S3_HOST": "s3:9000"},
		},
		"an image of Rails without the gems for development": {
			railsApp, files{"Dockerfile": "FROM ruby\nCOPY . .\nRUN bundle config without 'development test'\nCMD rails s\n"},
			files{"RAILS_ENV": "production", "SECRET_KEY_BASE": "$(SESSION_SECRET)"},
		},
		"variables of the Dockerfile": {
			nodeApp, files{
				"a.js":       "f(process.env.VITE_A, process.env.B_C)",
				"Dockerfile": "FROM node\nENV VITE_A=1\nCOPY . .\nFROM node\nENV B_C=1\nCMD node .\n",
			}, files{},
		},
		"another app of the sources": {
			files{"a/package.json": server, "b/go.mod": "module b", "b/main.go": goMain},
			files{"a/a.js": "fetch(process.env.API_URL || 'http://localhost:9000')"}, files{"API_URL": "http://b:9000"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := beside(t, test.app, test.more)
			require.Equal(t, test.want, c.Missing[0].Env)
			require.Empty(t, c.Notes)
		})
	}
}

func TestCompare_TakesThePortOfAnAddressWithoutAHost(t *testing.T) {
	c := beside(t, goApp, files{
		"main.go":      "package main\nfunc main() { http.ListenAndServe(os.Getenv(\"ADDR\"), nil) }",
		".env.example": "ADDR=:3000\n",
	})
	require.Equal(t, 3000, c.Missing[0].Port)
}

func TestCompare_LeadsTheAddressOfAnAppToItsOwnHostPort(t *testing.T) {
	found, _ := find(t, files{
		"package.json": server, "a.js": "process.env.BASE_URL", ".env.example": "BASE_URL=http://localhost:3000",
	})
	other := project.App{Name: "board", Kind: project.KindImage, Image: "grafana", Port: 3000, HostPort: 3000}
	c := found.Compare("compose.yaml", project.Stack{Apps: []project.App{other}})
	require.Equal(t, files{"BASE_URL": "http://localhost:3001"}, c.Missing[0].Env)
}

func TestCompare_ReadsOnlyCodeThatRuns(t *testing.T) {
	image := files{"Dockerfile": "FROM a\nCOPY . .\nCMD a\n"}
	require.Empty(t, beside(t, image, files{
		"Cargo.toml": "", "build.rs": `env::var("OUT_DIR").unwrap()`, "assets/plugin.py": "os.environ['SHELL']",
	}).Notes)
	require.Empty(t, beside(t, image, files{
		"mix.exs": "", "lib/a.ex": "@doc \"\"\"\n  System.fetch_env!(\"EXAMPLE\")\n\"\"\"\n",
	}).Notes)
}

func TestCompare_KeepsTheDatabaseOfTheComposeFile(t *testing.T) {
	found, _ := find(t, files{
		"package.json": `{"scripts": {"start": "node ."}, "dependencies": {"pg": "8"}}`,
		"a.js":         "process.env.DATABASE_URL", ".env.example": "DATABASE_URL=postgres://u:p@localhost:5433/orders",
	})
	app := func(stack project.Stack) Service { return found.Compare("compose.yaml", stack).Missing[0] }

	s := app(project.Stack{Apps: []project.App{
		{Name: "db", Kind: project.KindImage, Image: "timescaledb", Port: 5432, HostPort: 5433},
	}})
	require.Equal(t, files{"DATABASE_URL": "postgres://u:p@db:5432/orders"}, s.Env, "it runs from its own image")
	require.Empty(t, s.DependsOn)

	s = app(project.Stack{Postgres: &project.Database{Port: 5433, Name: "shop", InitScripts: []string{"a.sql"}}})
	require.Contains(t, s.Env["DATABASE_URL"], "$(PGPORT)/orders", "a script creates it")

	s = app(project.Stack{Postgres: &project.Database{Port: 5433, User: "u", Name: "orders", Trust: true}})
	require.Equal(t, files{
		"PGUSER": project.ComposeUser, "DATABASE_USERNAME": project.ComposeUser, "PGDATABASE": project.ComposeDatabase,
	}, s.Env)
}

func TestCompare_NamesRequiredVariables(t *testing.T) {
	image := files{"Dockerfile": "FROM a\nCOPY . .\nCMD a\n", "src/a": ""}
	for _, test := range []struct {
		app        files
		file, code string
	}{
		{goApp, "a.go", "A string `env:\"NEEDED,required\"`\nB string `env:\"OTHER\"`"},
		{goApp, "a.go", "A string `envconfig:\"NEEDED\" required:\"true\"`"},
		{goApp, "a.go", `mustGetenv("NEEDED"); os.Getenv("OTHER")`},
		{pythonApp, "a.py", "class S(BaseSettings):\n    needed: str\n    other: int = 1\n    more: Nested\n"},
		{pythonApp, "a.py", "a = os.environ['NEEDED']\nos.environ['OTHER'] = 'a'\n# os.environ['OLD']"},
		{nodeApp, "env.ts", "z.object({\n NEEDED: z.string(),\n OTHER: z\n .string()\n .optional(),\n})"},
		{nodeApp, "a.ts", "config.getOrThrow<string>('NEEDED'); parseInt(process.env.OTHER) || 1"},
		{nodeApp, "a.js", "if (!process.env.NEEDED) {\n throw new Error()\n}\nif (process.env.OTHER) f(process.env.OTHER)"},
		{files{"package.json": server, "env.ts": " OTHER: z.string().optional(),"}, "a.js",
			"f(process.env.NEEDED, process.env.OTHER)"},
		{railsApp, "config/a.rb", "a = ENV.fetch('NEEDED')\nb = ENV.fetch('OTHER') { 1 }\n"},
		{image, "src/main.rs", `env::var("NEEDED").expect("a"); env::var("OTHER").ok()`},
		{image, "config/runtime.exs", `System.fetch_env!("NEEDED")`},
	} {
		c := beside(t, test.app, files{test.file: test.code})
		require.Len(t, c.Notes, 1, test.code)
		require.Contains(t, c.Notes[0].Text, "nothing sets: NEEDED. ", test.code)
	}
	c := beside(t, railsApp, files{"config/a.rb": "ENV['MEMCACHED_URL']; ENV['SENTRY_URL']"})
	require.Contains(t, c.Notes[0].Text, "nothing sets: MEMCACHED_URL. ", "the Compose file has that service")
}

func TestCompare_NamesOnlyLinesThatListenOrConnect(t *testing.T) {
	for code, want := range map[string]string{
		`app.listen(3000, "127.0.0.1")`:                     "Listen on",
		"fastify().listen({ port: 3000 })":                  "Listen on",
		"new Pool({\n  host: 'localhost',\n})":              "from a variable",
		"connect('amqp://guest@localhost')":                 "from a variable",
		"fetch('http://localhost:9001/a')":                  "from a variable",
		"new Redis()":                                       "from a variable",
		"app.listen({ port: 3000 })":                        "",
		"const isPublic = (name) => name !== 'localhost'":   "",
		"const local = ['localhost', '127.0.0.1']":          "",
		"mail.links({ host: 'localhost' })":                 "",
		"const link = 'http://localhost:3000/verify'":       "",
		"cookie('a', { domain: 'localhost' })":              "",
		"connect(url ?? 'postgres://localhost/a')":          "",
		"url = process.env.A_URL ||\n 'amqp://localhost/a'": "",
	} {
		notes := beside(t, nodeApp, files{"a.js": code}).Notes
		require.Contains(t, cmp.Or(append(notes, project.Note{})...).Text, want, code)
		require.Equal(t, want == "", len(notes) == 0, code)
	}
	require.Len(t, beside(t, nodeApp, files{"config/default.json": `{"db": {"host": "localhost"}}`}).Notes, 1)
	require.Empty(t, beside(t, pythonApp, files{"run.py": `uvicorn.run(app, host="127.0.0.1")`}).Notes, "it is not run")
	require.Empty(t, beside(t, railsApp, files{"config/cable.yml": "development:\n  url: redis://localhost\n"}).Notes)
}

func TestCompare_RunsSymfonyWithoutItsBundlesForDevelopment(t *testing.T) {
	c := beside(t, files{
		"composer.json": `{"require": {"symfony/framework-bundle": "7.1"}}`, "public/index.php": "", ".env": "APP_ENV=dev",
	}, nil)
	require.Equal(t, "prod", c.Missing[0].Env["APP_ENV"])
}

func TestFind_ReadsRequirementsInUTF16(t *testing.T) {
	text := "\xff\xfe"
	for _, letter := range "fastapi\r\npsycopg2\r\n" {
		text += string(letter) + "\x00"
	}
	found, _ := find(t, files{"requirements.txt": text, "main.py": fastapi})
	require.Equal(t, []string{"postgres"}, found.Services[0].DependsOn)
}

func TestCompare_NamesAddressesThatStayOnLocalhost(t *testing.T) {
	const builder = `var c = new ConfigurationBuilder().AddJsonFile("appsettings.json")%s.Build();
		c.GetConnectionString("Db");`
	dotNet := func(more string) files {
		return files{
			"Api.csproj": webSDK + `<PackageReference Include="Npgsql" />`, "Program.cs": fmt.Sprintf(builder, more),
			"appsettings.json": `{"ConnectionStrings": {"Db": "Host=localhost;Port=5544"}}`,
		}
	}
	notes := func(app, more files) string { return fmt.Sprint(beside(t, app, more).Notes) }
	require.Contains(t, notes(dotNet(""), nil), "Add .AddEnvironmentVariables()")
	require.Empty(t, beside(t, dotNet(".AddEnvironmentVariables()"), nil).Notes)
	require.Contains(t, notes(pythonApp, files{
		"a.py":         "os.environ['LLM_URL'], os.environ['CLIENT_URL']",
		".env.example": "LLM_URL=http://localhost:1234/v1\nCLIENT_URL=http://localhost:5173",
	}), "has localhost in LLM_URL, which")
}
