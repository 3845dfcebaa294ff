package build

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

func TestReadPython_ChoosesTheInstaller(t *testing.T) {
	for name, test := range map[string]struct {
		files                     map[string]string
		install, version, compile string
	}{
		"requirements.txt": {
			files:   map[string]string{"requirements.txt": "mysqlclient==2.2\n", "pyproject.toml": "[tool.black]"},
			install: "uv pip install -r requirements.txt", compile: "default-libmysqlclient-dev",
		},
		"uv": {
			files:   map[string]string{"uv.lock": "", "pyproject.toml": `requires-python = ">=3.9"`},
			install: "uv sync --frozen --no-dev --no-install-project",
		},
		"PEP 621": {
			files:   map[string]string{"pyproject.toml": `requires-python = ">=3.9,<3.12"`},
			install: "uv pip install -r pyproject.toml", version: "3.11",
		},
		"poetry without a lock file": {
			files:   map[string]string{"pyproject.toml": "[tool.poetry.dependencies]\npython = \"^3.10\""},
			install: "uvx poetry lock && uvx poetry install --only main --no-root",
		},
		"no list": {
			files:   map[string]string{".python-version": "3.12.1", "a.py": "import flask"},
			install: "true", version: "3.12",
		},
	} {
		p := readPython(folder(t, test.files), serve.Server{})
		require.Equal(t, test.install, p.Install, name)
		require.Equal(t, test.version, p.Version, name)
		require.Equal(t, test.compile != "", len(p.Compile) > 0, name)
	}
}

func TestReadPython_AddsWhatSettingsForDevelopmentLoad(t *testing.T) {
	install := func(settings string, files map[string]string) string {
		return readPython(folder(t, files), serve.Server{Settings: settings}).Install
	}
	locked := map[string]string{"uv.lock": ""}
	require.Contains(t, install("config.settings.dev", locked), "&& { uv sync --frozen --no-install-project || true; }")
	require.NotContains(t, install("config.settings", locked), "&&")
	require.Contains(t, install("config.settings.local", map[string]string{
		"requirements/base.txt": "", "requirements/local.txt": "",
	}), "&& { uv pip install -r requirements/local.txt || true; }")
}

// With assume_ssl, Rails refuses each form that a browser sends by HTTP.
func TestRubyRecipe_TurnsOffHTTPS(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: the recipe uses GNU sed")
	}
	script, err := os.ReadFile(filepath.Join(checkout, "images/recipes/ruby/install"))
	require.NoError(t, err)
	const file = "config/environments/production.rb"
	command := exec.CommandContext(t.Context(), "sh", "-c", string(regexp.MustCompile(`sed .*_ssl.*`).Find(script)))
	command.Dir = folder(t, map[string]string{file: "  config.assume_ssl = true\n  config.force_ssl = true\n"})
	require.NoError(t, command.Run())
	changed, err := os.ReadFile(filepath.Join(command.Dir, file))
	require.NoError(t, err)
	require.Equal(t, "  config.assume_ssl = false\n  config.force_ssl = false\n", string(changed))
}

func TestOtherVersion(t *testing.T) {
	for wish, want := range map[string]string{
		"3.3": "", ">=3.1": "", "~> 3.2": "", "~> 3.2.0": "3.2", "3.2": "3.2", "<3.2": "3.1", "x": "", "4.0": "",
	} {
		require.Equal(t, want, otherVersion(wish, "3.3", "3.4", "3.2", "3.1"), wish)
	}
}

func TestReadGo_FindsTheRootOfAllModules(t *testing.T) {
	root := folder(t, map[string]string{
		"api/go.mod":          "module api\nrequire github.com/mattn/go-sqlite3 v1.14.0\nreplace lib => ../lib\n",
		"api/cmd/api/main.go": "",
		"lib/go.mod":          "module lib",
	})
	p, err := readGo(filepath.Join(root, "api/cmd/api"))
	require.NoError(t, err)
	require.Equal(t, goProject{Root: root, Module: "api", Command: "cmd/api", Native: true}, p)
}

func TestGoImports_ListsPackagesOfOtherModules(t *testing.T) {
	root := folder(t, map[string]string{
		"go.mod":       "module shop\nrequire (\n\tgithub.com/a/b v1.0.0\n)\n",
		"a.go":         "package shop\nimport (\n\"net/http\"\n\"shop/x\"\n\"github.com/a/b/c\"\n)",
		"a_windows.go": "package shop\nimport \"github.com/a/b/windows\"",
		"a_test.go":    "package shop\nimport \"github.com/a/b/test\"",
	})
	p := goProject{Root: root, Module: "."}
	require.Equal(t, []string{"github.com/a/b/c"}, p.imports([]string{"a.go", "a_windows.go", "a_test.go"}))
}

func TestStartScript_RunsWithoutItsMigrations(t *testing.T) {
	require.Equal(t, `cd 'src'
migrate || echo 'This command failed: migrate' >&2
exec sh -c 'serve '\''a'\'''
`, string(startScript(serve.Server{Folder: "src", Prepare: []string{"migrate"}, Start: "serve 'a'"})))
}

func TestServerRecipe_BuildsAssetsWithNode(t *testing.T) {
	root := folder(t, map[string]string{
		"composer.json": "{}", "public/index.php": "", "package.json": `{"scripts": {"build": "vite build"}}`,
	})
	w, err := (&Builder{Root: checkout, Grant: consent.Typed(root)}).
		recipe(project.App{Name: "shop", Path: root}, project.KindPHP)
	require.NoError(t, err)
	require.Equal(t, "npm run build", w.image.Args["ASSETS_BUILD"])
	require.Contains(t, w.image.Files, ".pawskind-build/manifests/package.json")
	require.Regexp(t, `FROM pawskind\.invalid/base-node:\w+ AS assets`, string(w.image.Recipe))
}

func TestServerRecipe_SaysWhatIsMissing(t *testing.T) {
	app := project.App{Name: "shop", Path: folder(t, map[string]string{"requirements.txt": ""})}
	_, err := (&Builder{Root: checkout, Grant: consent.Typed("/")}).recipe(app, project.KindPython)
	require.ErrorContains(t, err, "found no python server in the sources of app shop | Set command for shop")
}

func TestEnsure_NamesTheImageOfDotNetThatCannotBePulled(t *testing.T) {
	programs := folder(t, map[string]string{"docker": "#!/bin/sh\necho 'connection refused' >&2\nexit 1\n"})
	require.NoError(t, os.Chmod(filepath.Join(programs, "docker"), 0o755))
	t.Setenv("PATH", programs+":"+os.Getenv("PATH"))
	root := folder(t, map[string]string{
		"shop.sln": "", "api/Api.csproj": `<Project Sdk="Microsoft.NET.Sdk.Web"><TargetFramework>net9.0</TargetFramework>`,
	})
	b := &Builder{
		Grant: consent.Typed("/"),
		Root:  checkout, Engine: &engine.Engine{Kind: "docker"},
		Progress: progress.New(io.Discard, progress.Style{Quiet: true}),
	}
	_, err := b.Ensure(t.Context(), project.App{Name: "api", Kind: project.KindDotNet, Path: filepath.Join(root, "api")})
	var unavailable *UnavailableError
	require.ErrorAs(t, err, &unavailable)
	require.ErrorContains(t, err, "app api is left out: mcr.microsoft.com/dotnet/sdk:9.0 cannot be pulled")
}
