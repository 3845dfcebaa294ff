package detect

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

const (
	django  = "import django\nos.environ['DJANGO_SETTINGS_MODULE', 'shop.settings']"
	fastapi = "app = FastAPI()"
	goMain  = "package main\nfunc main() { http.ListenAndServe(\":9000\", nil) }"
)

// kinds returns the kinds of the services by their folders.
func kinds(t *testing.T, found Found) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, s := range found.Services {
		folder, err := filepath.Rel(found.tree.root, s.Path)
		require.NoError(t, err)
		require.NotContains(t, all, folder)
		all[folder] = s.Kind
	}
	return all
}

func TestFind_KnowsServersOfOtherLanguages(t *testing.T) {
	for name, test := range map[string]struct {
		files map[string]string
		want  map[string]string
	}{
		"one for each folder": {
			files: map[string]string{
				"api/requirements.txt": "", "api/main.py": fastapi, "gate/go.mod": "module gate", "gate/cmd/gate/main.go": goMain,
				"web/package.json": server, "package.json": `{"scripts": {"start": "docker compose up"}}`,
			},
			want: map[string]string{"api": project.KindPython, "gate/cmd/gate": project.KindGo, "web": project.KindNode},
		},
		"Node.js builds the assets of Django": {
			files: map[string]string{"manage.py": django, "shop/wsgi.py": "", "package.json": server},
			want:  map[string]string{".": project.KindPython},
		},
		"a project below its requirements": {
			files: map[string]string{"requirements.txt": "", "src/manage.py": django, "src/shop/wsgi.py": ""},
			want:  map[string]string{".": project.KindPython},
		},
		"the pages of a PHP project": {
			files: map[string]string{"composer.json": "{}", "public/index.php": "", "package.json": server},
			want:  map[string]string{".": project.KindPHP},
		},
		"a Dockerfile": {
			files: map[string]string{
				"requirements.txt": "", "main.py": fastapi,
				"Dockerfile": "FROM python:3.12\nCOPY . .\nCMD uvicorn main:app --port 80\n",
			},
			want: map[string]string{".": project.KindDockerfile},
		},
	} {
		t.Run(name, func(t *testing.T) {
			found, err := Find(write(t, test.files))
			require.NoError(t, err)
			require.Equal(t, test.want, kinds(t, found))
		})
	}
}

func TestFind_ConnectsServersToTheirDatabases(t *testing.T) {
	found, err := Find(write(t, map[string]string{
		"requirements.txt": "flask\npsycopg2-binary\n",
		"app.py": `app = Flask(__name__)
app.secret_key = os.environ.get("SECRET_KEY", "x")
host = os.getenv("DB_HOST", "localhost")
color = os.getenv("COLOR", "red")
mail = os.environ["MAIL_SERVER"]
`,
	}))
	require.NoError(t, err)
	require.Len(t, found.Services, 1)
	s := found.Services[0]
	require.Equal(t, []string{"postgres"}, s.DependsOn)
	require.Equal(t, map[string]string{"DB_HOST": "$(PGHOST)", "SECRET_KEY": "$(SESSION_SECRET)"}, s.Env)
	require.Len(t, found.Notes, 1)
	require.Contains(t, found.Notes[0].Text, "reads variables that nothing sets: MAIL_SERVER")
	require.Equal(t, 5, found.Notes[0].Line)
}

func TestFind_ConnectsLaravelAndRails(t *testing.T) {
	found, err := Find(write(t, map[string]string{
		"php/composer.json": "{}", "php/artisan": "", "php/public/index.php": "", "php/.env.example": "DB_CONNECTION=pgsql\n",
		"php/config/database.php": "<?php return ['host' => env('DB_HOST', '127.0.0.1')];",
		"rails/Gemfile":           "gem 'rails'\ngem 'pg'\n", "rails/config/application.rb": "",
	}))
	require.NoError(t, err)
	require.Len(t, found.Services, 2)
	require.Equal(t, map[string]string{"DB_HOST": "$(PGHOST)"}, found.Services[0].Env)
	require.Equal(t, map[string]string{"SECRET_KEY_BASE": "$(SESSION_SECRET)"}, found.Services[1].Env)
	require.Equal(t, []string{"postgres"}, found.Services[1].DependsOn)
}
