package detect

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompare_AddsWorkers(t *testing.T) {
	const image = "FROM python\nCOPY . .\n"
	for name, test := range map[string]struct{ app, more, want files }{
		"a Procfile": {
			pythonApp,
			files{"Procfile": "web: gunicorn main:app\r\nmail: python a.py\r\njob-2: A=1 b $C\r\nconsole: flask shell\r\n"},
			files{"mail-worker": "python a.py", "job-2": "sh -c A=1 b $C"},
		},
		"a Procfile for development": {
			railsApp, files{"Procfile.dev": "rails: bin/rails s\njobs: bin/jobs\ncss: yarn build:css --watch\n"},
			files{"jobs": "bin/jobs"},
		},
		"a release of Node.js": {
			nodeApp, files{"Procfile": "web: npm start\nrelease: knex migrate:latest\n", "tool.py": ""},
			files{"release": "npx knex migrate:latest"},
		},
		"a script": {
			nil, files{"package.json": `{"scripts": {"start": "node .", "start:worker": "node w", "dev:worker": "nodemon w"}}`},
			files{"worker": "npm run start:worker"},
		},
		"Sidekiq": {railsApp, files{"Gemfile": "gem 'sidekiq'"}, files{"worker": "bundle exec sidekiq"}},
		"Celery": {
			pythonApp, files{"requirements.txt": "celery[redis]==5", "shop/jobs.py": "app = Celery('a')"},
			files{"worker": "celery --app shop.jobs worker --concurrency 2"},
		},
		"programs in Go": {
			goApp, files{"cmd/worker/main.go": "func main() {}", "cmd/mailer/main.go": "func main() {}",
				"cmd/seed/main.go": "func main() {}", "Procfile": "mails: bin/mailer -n 2\n"},
			files{"worker": "worker", "mails": "mailer server -n 2"},
		},
		"a Dockerfile whose entrypoint is the server": {
			pythonApp, files{"Dockerfile": image + "ENTRYPOINT uvicorn main:app\n", "Procfile": "worker: python a.py\n"},
			files{"worker": "python a.py"},
		},
		"a Dockerfile that starts all processes": {
			pythonApp, files{"Dockerfile": image + "CMD honcho start\n", "Procfile": "worker: python a.py\n"}, files{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c, got := beside(t, test.app, test.more), files{}
			app := c.Missing[0]
			for _, w := range c.Missing[1:] {
				words := slices.Concat(w.Entrypoint, w.Command)
				if w.Path != app.Path {
					words = append([]string{filepath.Base(w.Path)}, words...)
				}
				// A name that a service has gets the app's before it.
				got[strings.Replace(w.Name, app.Name+"-mail", "mail-worker", 1)] = strings.Join(words, " ")
				require.True(t, w.Port == 0 && w.HostPort == 0 && (w.Health == "process" || w.Once), w.Name)
				require.Equal(t, []any{app.Kind, app.DependsOn, app.Env}, []any{w.Kind, w.DependsOn, w.Env})
			}
			require.Equal(t, test.want, got)
			require.Empty(t, c.Notes)
		})
	}
}

func TestFind_StartsNodeAsItsProcfileSays(t *testing.T) {
	found, _ := find(t, files{"package.json": server, "Procfile": "web: node cluster.js\n"})
	require.Equal(t, []string{"node", "cluster.js"}, found.Services[0].Command)
}
