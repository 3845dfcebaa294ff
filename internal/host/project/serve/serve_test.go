package serve

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func find(files map[string]string) []Server {
	return Find(NewSources(slices.Collect(maps.Keys(files)), func(name string) string { return files[name] }))
}

const (
	managed  = "os.environ.setdefault('DJANGO_SETTINGS_MODULE', 'shop.settings')\nimport django"
	gunicorn = "gunicorn --bind 0.0.0.0:$PORT --workers 2 --threads 4 --access-logfile - "
	uvicorn  = "uvicorn --host 0.0.0.0 --port $PORT "
)

func TestFind_Python(t *testing.T) {
	for name, test := range map[string]struct {
		files map[string]string
		// An empty folder is the root, and port 0 the default one.
		start, folder string
		port          int
	}{
		"Django": {
			files: map[string]string{"manage.py": managed, "shop/wsgi.py": "", "requirements.txt": "django"},
			start: "DJANGO_WSGI=shop.wsgi " + gunicorn + "pawskind_django:application",
		},
		"Django that serves its own files, in a folder": {
			files: map[string]string{
				"requirements.txt": "whitenoise", "src/manage.py": managed, "src/a/wsgi.py": "", "src/shop/wsgi.py": "",
			},
			start: gunicorn + "shop.wsgi:application", folder: "src",
		},
		"Django with WebSockets": {
			files: map[string]string{
				"manage.py": managed, "shop/asgi.py": "", "shop/wsgi.py": "", "pyproject.toml": "dependencies = ['channels']",
			},
			start: uvicorn + "shop.asgi:application",
		},
		"Procfile": {
			files: map[string]string{
				"Procfile": "release: x\nweb: gunicorn -b 0.0.0.0:5005 a:b\n", "requirements.txt": "", "manage.py": managed,
			},
			start: "gunicorn -b 0.0.0.0:5005 a:b", port: 5005,
		},
		"FastAPI": {
			files: map[string]string{
				"requirements.txt": "fastapi", "main.py": "api = FastAPI(title='a')\nuvicorn.run(api, port=8001)",
			},
			start: uvicorn + "main:api", port: 8001,
		},
		"FastAPI in a package": {
			files: map[string]string{
				"pyproject.toml": "", "app/main.py": "from app.db import x\napp: FastAPI = FastAPI()", "app/db.py": "",
			},
			start: uvicorn + "app.main:app",
		},
		"FastAPI with imports from its own folder": {
			files: map[string]string{"requirements.txt": "", "app/main.py": "import db\napp = FastAPI()", "app/db.py": ""},
			start: uvicorn + "main:app", folder: "app",
		},
		"FastAPI in src": {
			files: map[string]string{
				"pyproject.toml": "", "src/shop/api.py": "from shop.db import x\napp = FastAPI()", "src/shop/db.py": "",
			},
			start: "PYTHONPATH=src " + uvicorn + "shop.api:app",
		},
		"Flask": {
			files: map[string]string{"app.py": "app = Flask(__name__)\napp.run(port=int(os.environ.get('PORT', 5001)))"},
			start: gunicorn + "app:app", port: 5001,
		},
		"Flask with a factory": {
			files: map[string]string{
				"requirements.txt": "flask", "shop/__init__.py": "def create_app():\n  app = Flask(__name__)",
			},
			start: gunicorn + "'shop:create_app()'",
		},
		"Flask with FLASK_APP": {
			files: map[string]string{
				".flaskenv": "FLASK_APP=blog.py\n", "blog.py": "app = create_app()", "app.py": "a = Flask('')",
			},
			start: gunicorn + "blog:app",
		},
		"a program with its own server": {
			files: map[string]string{
				"requirements.txt": "aiohttp",
				"serve.py":         "from aiohttp import web\nif __name__ == '__main__':\n  web.run_app(a, port=9000)",
			},
			start: "python serve.py", port: 9000,
		},
		"Streamlit": {
			files: map[string]string{"requirements.txt": "", "home.py": "import streamlit as st"},
			start: "streamlit run --server.headless true --server.address 0.0.0.0 --server.port $PORT home.py", port: 8501,
		},
		"a library": {
			files: map[string]string{"pyproject.toml": "", "shop/__init__.py": "import os", "tests/app.py": "a = Flask('')"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			found := find(test.files)
			if test.start == "" {
				require.Empty(t, found)
				return
			}
			require.Len(t, found, 1)
			require.Equal(t, project.KindPython, found[0].Kind)
			require.Equal(t, test.start, found[0].Start)
			require.Equal(t, cmp.Or(test.folder, "."), found[0].Folder)
			require.Equal(t, cmp.Or(test.port, pythonPort), found[0].Port)
		})
	}
}

func TestFind_PreparesDjangoWithProcfile(t *testing.T) {
	found := find(map[string]string{
		"Procfile": "release: ./load\nweb: gunicorn shop.wsgi\n", "manage.py": managed, "shop/wsgi.py": "",
		"requirements.txt": "whitenoise",
	})
	require.Len(t, found, 1)
	require.Equal(t, "gunicorn shop.wsgi", found[0].Start)
	require.Equal(t, []string{
		"python manage.py migrate --noinput", "python manage.py collectstatic --noinput", "./load",
	}, found[0].Prepare)
	require.True(t, found[0].OwnsAssets())
}

func TestFind_Go(t *testing.T) {
	const module = "module example.org/shop\n"
	for name, test := range map[string]struct {
		files map[string]string
		want  map[string]int // ports by folder
	}{
		"the root": {
			files: map[string]string{
				"go.mod": module, "main.go": "package main\nfunc main() { http.ListenAndServe(\":8081\", nil) }",
			},
			want: map[string]int{".": 8081},
		},
		"several commands": {
			files: map[string]string{
				"go.mod":             module,
				"cmd/api/main.go":    "package main\nimport \"example.org/shop/internal/web\"\nfunc main() { web.Serve() }",
				"cmd/admin/main.go":  "package main\nfunc main() { r := gin.Default(); r.Run() }",
				"cmd/import/main.go": "package main\nfunc main() {}",
				"internal/web/a.go":  "package web\nvar s = http.Server{Addr: \":9000\"}",
				"tools/gen.go":       "//go:build ignore\npackage main\nfunc main() { http.ListenAndServe(\":1\", nil) }",
			},
			want: map[string]int{"cmd/api": 9000, "cmd/admin": 8080},
		},
		"a flag": {
			files: map[string]string{
				"go.mod": module,
				"main.go": "package main\nvar addr = flag.String(\"addr\", \"localhost:4000\", \"\")\n" +
					"func main() { http.ListenAndServe(*addr, nil) }",
			},
			want: map[string]int{".": 4000},
		},
		"a variable": {
			files: map[string]string{
				"go.mod":  module,
				"main.go": "package main\nfunc main() { e := echo.New(); e.Start(\":\" + env(\"PORT\", \"1323\")) }",
			},
			want: map[string]int{".": 1323},
		},
		"a library": {files: map[string]string{"go.mod": module, "a.go": "package shop"}, want: map[string]int{}},
	} {
		t.Run(name, func(t *testing.T) {
			got := map[string]int{}
			for _, s := range find(test.files) {
				require.Equal(t, project.KindGo, s.Kind)
				got[s.Folder] = s.Port
			}
			require.Equal(t, test.want, got)
		})
	}
}

func TestFind_OtherLanguages(t *testing.T) {
	const apache = "DOCUMENT_ROOT=$PWD/%s apache2 -D FOREGROUND -f /usr/local/lib/pawskind/apache.conf"
	for name, test := range map[string]struct {
		files       map[string]string
		kind, start string
		prepares    bool
		port        int
	}{
		"plain PHP": {
			files: map[string]string{"index.php": ""}, kind: project.KindPHP, start: fmt.Sprintf(apache, "."), port: 8080,
		},
		"Laravel": {
			files: map[string]string{
				"composer.json": `"laravel/framework"`, "artisan": "", "public/index.php": "", "package.json": "{}",
			},
			kind: project.KindPHP, start: fmt.Sprintf(apache, "public") + " -D FRONT", prepares: true, port: 8080,
		},
		"Symfony": {
			files: map[string]string{"composer.json": `"symfony/runtime"`, "public/index.php": ""},
			kind:  project.KindPHP, start: fmt.Sprintf(apache, "public") + " -D FRONT", port: 8080,
		},
		"PHP on Heroku": {
			files: map[string]string{"composer.json": "{}", "Procfile": "web: heroku-php-apache2 site/\n", "site/index.php": ""},
			kind:  project.KindPHP, start: fmt.Sprintf(apache, "site"), port: 8080,
		},
		"a PHP library": {files: map[string]string{"composer.json": "{}", "src/a.php": ""}},
		"Rails": {
			files: map[string]string{
				"Gemfile": "gem 'rails'", "config.ru": "", "config/application.rb": "",
				"config/puma.rb": `port ENV.fetch("PORT", 3001)`,
			},
			kind: project.KindRuby, start: "bundle exec rails server --binding 0.0.0.0 --port $PORT", prepares: true, port: 3001,
		},
		"Rack with Puma": {
			files: map[string]string{"Gemfile": "gem 'puma'", "config.ru": ""},
			kind:  project.KindRuby, start: "bundle exec puma --bind tcp://0.0.0.0:$PORT config.ru", port: 3000,
		},
		"Sinatra": {
			files: map[string]string{"Gemfile": "gem 'sinatra'", "app.rb": "require 'sinatra'"},
			kind:  project.KindRuby, start: "bundle exec ruby app.rb -o 0.0.0.0 -p $PORT", port: 3000,
		},
		"a gem": {files: map[string]string{"Gemfile": "gemspec", "lib/a.rb": ""}},
		"ASP.NET": {
			files: map[string]string{"Shop.Api.csproj": `<Project Sdk="Microsoft.NET.Sdk.Web">`},
			kind:  project.KindDotNet, start: "ASPNETCORE_URLS=http://0.0.0.0:$PORT dotnet Shop.Api.dll", port: 8080,
		},
		"a .NET library": {files: map[string]string{"Shop.csproj": `<Project Sdk="Microsoft.NET.Sdk">`}},
	} {
		t.Run(name, func(t *testing.T) {
			found := find(test.files)
			if test.kind == "" {
				require.Empty(t, found)
				return
			}
			require.Len(t, found, 1)
			require.Equal(t, test.kind, found[0].Kind)
			require.Equal(t, test.start, found[0].Start)
			require.Equal(t, test.port, found[0].Port)
			require.Equal(t, test.prepares, len(found[0].Prepare) > 0)
		})
	}
}

func TestFind_SkipsThePortsThatAGoServerConnectsTo(t *testing.T) {
	for code, want := range map[string]int{
		`env("DB_PORT", "5544"); http.ListenAndServe(":8081", nil)`:                     8081,
		`env("SEARCH_PORT", "7700"); http.ListenAndServe(":8081", nil)`:                 8081,
		`env("SHOP_DB_PORT", "5544"); env("SHOP_PORT", "8082"); net.Listen()`:           8082,
		`redis.Options{Addr: "localhost:6379"}; http.Server{Addr: ":8083"}`:             8083,
		`flag.Int("smtp-port", 2525, ""); flag.Int("port", 8084, ""); net.Listen()`:     8084,
		`env("MAIL_SERVER_PORT", "2525"); const port = 5432; http.ListenAndServe(a, b)`: goPort,
	} {
		servers := find(map[string]string{"go.mod": "module shop", "main.go": "func main() {" + code + "}"})
		require.Equal(t, want, servers[0].Port, code)
	}
}
