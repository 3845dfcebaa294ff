package build

import (
	"context"
	"io"
	"net/http"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/test/need"
	"github.com/paws360/pawskind/test/slice"
)

// fixture is an application with what its image must be like.
type fixture struct {
	files map[string]string
	app   project.App
	want  Image
	// run is a command that the image must be able to run, and output what it prints.
	run, output string
	// page is a part of the answer of its server; empty if it has none.
	page string
	// slow is set if it needs a base image that takes minutes. Only make test-images builds it.
	slow bool
}

var fixtures = map[string]fixture{
	"a Dockerfile with a named user": {
		files: map[string]string{
			"Dockerfile": `FROM debian:trixie-slim AS unused
RUN false
FROM debian:trixie-slim
RUN groupadd --gid 1234 shop && useradd --uid 1233 --gid shop shop
COPY . /srv/
WORKDIR /srv
USER shop
EXPOSE 8080
`,
			".dockerignore": "secret\n", "hello": "", "secret": "",
		},
		app:  project.App{Kind: project.KindDockerfile},
		want: Image{User: 1233, Group: 1234, Ports: []int{8080}, WorkingDir: "/srv"},
		run:  "ls", output: "Dockerfile\nhello\n",
	},
	"a Dockerfile for root": {
		files: map[string]string{
			"Dockerfile": `FROM debian:trixie-slim
VOLUME /data
WORKDIR /srv/logs
WORKDIR /srv
`,
		},
		app:  project.App{Kind: project.KindDockerfile},
		want: Image{User: 10001, Group: 10001, WorkingDir: "/srv", Volumes: []string{"/data"}},
		run:  "touch /data/a a logs/a && id -un", output: "app\n",
	},
	"a Dockerfile for Alpine": {
		files: map[string]string{
			"Dockerfile": `FROM alpine:3.22
RUN apk add --no-cache ca-certificates && addgroup -S -g 500 shop && adduser -S -D -u 501 -G shop shop
USER shop
`,
		},
		app:  project.App{Kind: project.KindDockerfile},
		want: Image{User: 501, Group: 500, WorkingDir: "/"},
		// Maven and node-gyp, which a Dockerfile can install, fail if these name folders that do not exist.
		run: "id -un && echo -n $JAVA_HOME$npm_config_nodedir", output: "shop\n",
	},
	"a Node.js server": {
		files: map[string]string{
			"package.json": `{"scripts": {"build": "echo \"module.exports = '$GREETING'\" > text.js", ` +
				`"start": "node server.js"}}`,
			"server.js": `require('http').createServer((_, response) => response.end(require('./text.js'))).listen(3000)
process.on('SIGTERM', () => process.exit())
`,
		},
		app:  project.App{Kind: project.KindNode, Env: map[string]string{"GREETING": "hello"}},
		want: Image{User: 10001, Group: 10001, Ports: []int{3000}, WorkingDir: "/app", Volumes: []string{"/tmp"}},
		run:  "id -un", output: "app\n", page: "hello",
	},
	"a Django project": {
		files: map[string]string{
			"requirements.txt": "django==5.2\n",
			"manage.py": `import os, sys
os.environ.setdefault("DJANGO_SETTINGS_MODULE", "shop.settings")
from django.core.management import execute_from_command_line
execute_from_command_line(sys.argv)
`,
			"shop/settings.py": `SECRET_KEY, DEBUG, ROOT_URLCONF, STATIC_URL = "x", True, "shop.urls", "/static/"
INSTALLED_APPS = ["django.contrib.staticfiles", "django.contrib.contenttypes", "django.contrib.auth"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "db.sqlite3"}}
`,
			"shop/urls.py": `from django.contrib.auth.models import User
from django.http import HttpResponse
from django.urls import path
urlpatterns = [path("", lambda request: HttpResponse(f"{User.objects.count()} users"))]
`,
			"shop/wsgi.py": `import os
from django.core.wsgi import get_wsgi_application
os.environ.setdefault("DJANGO_SETTINGS_MODULE", "shop.settings")
application = get_wsgi_application()
`,
		},
		app:  project.App{Kind: project.KindPython},
		want: Image{User: 10001, Group: 10001, Ports: []int{8000}, WorkingDir: "/app"},
		run:  "id -un && touch a", output: "app\n", page: "0 users", slow: true,
	},
	"a PHP application": {
		files: map[string]string{
			"composer.json": `{"require": {"twig/twig": "^3.0"}, "autoload": {"psr-4": {"Shop\\": "src/"}}}`,
			"src/Page.php":  `<?php namespace Shop; class Page { const TEXT = "hello {{ name }}"; }`,
			"public/index.php": `<?php
require '../vendor/autoload.php';
$twig = new Twig\Environment(new Twig\Loader\ArrayLoader(['page' => Shop\Page::TEXT]));
echo $twig->render('page', ['name' => getenv('PORT')]);
`,
		},
		app:  project.App{Kind: project.KindPHP},
		want: Image{User: 10001, Group: 10001, Ports: []int{8080}, WorkingDir: "/app"},
		run:  "id -un", output: "app\n", page: "hello 8080", slow: true,
	},
	"a Ruby application": {
		files: map[string]string{
			"Gemfile":   "source 'https://rubygems.org'\nruby '3.3.1'\ngem 'sinatra', '~> 4.1'\ngem 'puma'\n",
			"config.ru": "require 'sinatra'\nget('/') { 'hello' }\nrun Sinatra::Application\n",
		},
		app:  project.App{Kind: project.KindRuby},
		want: Image{User: 10001, Group: 10001, Ports: []int{3000}, WorkingDir: "/app"},
		run:  "id -un", output: "app\n", page: "hello", slow: true,
	},
	"a Go server": {
		files: map[string]string{
			"go.mod": "module shop\n\ngo 1.22\n\nrequire github.com/google/uuid v1.6.0\n",
			"go.sum": `github.com/google/uuid v1.6.0 h1:NIvaJDMOsjHA8n1jAhLSgzrAzy1Hgr+hNrb57e+94F0=
github.com/google/uuid v1.6.0/go.mod h1:TIyPZe4MgqvfeYDBFedMoGGpEw/LqOeaOT+nhxU+yHo=
`,
			"page.txt": "hello", "cmd/api/main.go": `package main

import (
	"net/http"

	"github.com/google/uuid"
)

func main() {
	_ = uuid.New()
	_ = http.ListenAndServe(":9090", http.FileServer(http.Dir(".")))
}
`,
		},
		app:  project.App{Kind: project.KindGo, Path: "cmd/api"},
		want: Image{User: 10001, Group: 10001, Ports: []int{9090}, WorkingDir: "/app"},
		run:  "id -un && ls", output: "app\ngo.mod\ngo.sum\npage.txt\n", page: "page.txt",
	},
}

// TestEnsure_BuildsImagesThatRun builds with the real engine. Later runs use its cache.
func TestEnsure_BuildsImagesThatRun(t *testing.T) {
	used, err := engine.Detect(t.Context(), "auto")
	if err != nil {
		need.Missing(t, "no container engine: ", err)
	}
	for name, f := range fixtures {
		t.Run(name, func(t *testing.T) {
			if f.slow {
				slice.Of(t, "images")
			} else {
				slice.Of(t, slice.Core)
			}
			b := &Builder{
				Grant:  consent.Typed("/"),
				Engine: used, Root: checkout, Project: "fixtures", Progress: progress.New(t.Output(), progress.Style{}),
			}
			f.app.Name = strings.ReplaceAll(strings.ToLower(name), " ", "-")
			f.app.Path = filepath.Join(folder(t, f.files), f.app.Path)
			image, err := b.Ensure(t.Context(), f.app)
			require.NoError(t, err)
			require.Regexp(t, `^pawskind\.invalid/fixtures/`+f.app.Name+`:[0-9a-f]{12}$`, image.Ref)

			var shown strings.Builder
			b.Progress = progress.New(&shown, progress.Style{})
			again, err := b.Ensure(t.Context(), f.app)
			require.NoError(t, err)
			require.NotContains(t, shown.String(), "building")
			require.Equal(t, image, again)

			user := strconv.FormatInt(image.User, 10)
			out, err := used.Output(t.Context(), "run", "--rm", "--network=none", "--user", user, image.Ref, "sh", "-c", f.run)
			require.NoError(t, err)
			require.Equal(t, f.output, string(out))
			if f.page != "" {
				requirePage(t, used, image, f.page)
			}
			image.Ref, image.Way = "", ""
			require.Equal(t, f.want, image)
		})
	}
}

// requirePage starts an image and waits for its server.
func requirePage(t *testing.T, used *engine.Engine, image Image, page string) {
	t.Helper()
	id, err := used.Output(t.Context(), "run", "--detach", "--publish-all", image.Ref)
	require.NoError(t, err)
	container := strings.TrimSpace(string(id))
	defer func() { _ = used.Remove(context.WithoutCancel(t.Context()), container) }()
	address, err := used.Output(t.Context(), "port", container, strconv.Itoa(image.Ports[0]))
	require.NoError(t, err)
	_, port, _ := strings.Cut(strings.Fields(string(address))[0], ":")
	require.Eventually(t, func() bool {
		response, err := http.Get("http://127.0.0.1:" + port)
		if err != nil {
			return false
		}
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		return err == nil && strings.Contains(string(body), page)
	}, time.Minute, 100*time.Millisecond)
}

func TestEnsure_NamesAppWithoutImage(t *testing.T) {
	used, err := engine.Detect(t.Context(), "auto")
	if err != nil {
		need.Missing(t, "no container engine: ", err)
	}
	b := &Builder{
		Grant:  consent.Typed("/"),
		Engine: used, Root: checkout, Progress: progress.New(io.Discard, progress.Style{Quiet: true}),
	}
	dockerfile := folder(t, map[string]string{"Dockerfile": "FROM pawskind.invalid/no/such:1\n"})
	for want, app := range map[string]project.App{
		"app mail is left out: pawskind.invalid/no/such:1 cannot be pulled": {
			Kind: project.KindImage, Image: "pawskind.invalid/no/such:1",
		},
		"app mail is left out, because its Dockerfile cannot be built: pawskind.invalid/no/such:1 cannot be pulled": {
			Kind: project.KindDockerfile, Path: dockerfile,
		},
	} {
		app.Name = "mail"
		_, err := b.Ensure(t.Context(), app)
		var unavailable *UnavailableError
		require.ErrorAs(t, err, &unavailable)
		require.Equal(t, "mail", unavailable.App)
		require.ErrorContains(t, err, "ERR_APP_003: "+want)
	}
}

func TestEnsure_TrustsTheHostInEachStage(t *testing.T) {
	used, err := engine.Detect(t.Context(), "auto")
	if err != nil {
		need.Missing(t, "no container engine: ", err)
	}
	if bundle, err := hostBundle(); err != nil || bundle == nil {
		t.Skip("the machine has only public certificates: ", err)
	}
	b := &Builder{
		Grant:  consent.Typed("/"),
		Engine: used, Root: checkout, Project: "fixtures", Progress: progress.New(t.Output(), progress.Style{}),
	}
	// The image has no certificates, so apt needs those of the host.
	const update = "RUN sed -i s/http:/https:/ /etc/apt/sources.list* /etc/apt/sources.list.d/* || true\n" +
		"RUN apt-get update -o APT::Update::Error-Mode=any\n"
	image, err := b.Ensure(t.Context(), project.App{
		Name: "trusting", Kind: project.KindDockerfile, Path: folder(t, map[string]string{
			"Dockerfile": "FROM debian:trixie-slim AS a\n" + update + "FROM debian:trixie-slim\n" + update +
				"COPY --from=a /etc/passwd /a\n",
		}),
	})
	require.NoError(t, err)
	env, err := used.Output(t.Context(), "image", "inspect", "--format", "{{.Config.Env}}", image.Ref)
	require.NoError(t, err)
	require.NotContains(t, string(env), "/ca.crt", "the variables exist only during the build")
}

func TestEnsure_BuildsFromOtherServicesAndContexts(t *testing.T) {
	used, err := engine.Detect(t.Context(), "auto")
	if err != nil {
		need.Missing(t, "no container engine: ", err)
	}
	b := &Builder{
		Grant:  consent.Typed("/"),
		Engine: used, Root: checkout, Project: "fixtures", Progress: progress.New(t.Output(), progress.Style{}),
	}
	service := func(name, text string, files map[string]string) project.App {
		return project.App{
			Name: name, Kind: project.KindDockerfile, Path: folder(t, files), DockerfileText: text,
			Container: &project.Container{},
		}
	}
	text, want := "FROM shop-base\nCOPY --from=shared b /b\n", "base\nshared\n"
	if b.hasBuildKit(t.Context()) {
		text, want = text+"RUN --mount=type=secret,id=token cat /run/secrets/token >>/b\n", want+"s3"
	}
	web := service("web", text, nil)
	web.BuildSecrets = map[string]string{"token": "s3"}
	web.Uses = map[string]project.App{
		"shop-base": service("base", "FROM debian:trixie-slim\nRUN echo base >/a\n", nil),
		"shared":    service("shared", "FROM scratch\nCOPY . /\n", map[string]string{"b": "shared\n"}),
	}
	image, err := b.Ensure(t.Context(), web)
	require.NoError(t, err)
	out, err := used.Output(t.Context(), "run", "--rm", "--network=none", image.Ref, "cat", "/a", "/b")
	require.NoError(t, err)
	require.Equal(t, strings.TrimSpace(want), strings.TrimSpace(string(out)))
}
