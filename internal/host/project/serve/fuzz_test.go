package serve

import (
	"strings"
	"testing"

	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzFind(f *testing.F) {
	fuzztest.Add(f,
		"flask gunicorn\nfrom flask import Flask\napp = Flask(__name__)\napp.run(port=int(os.getenv('PORT', 80)))\n",
		"web: uvicorn main:app --port ${PORT:-8000}\nfastapi\ndef create_app():\n  return FastAPI()\n",
		"module a\ngo 1.22\npackage main\nimport (\n \"net/http\"\n)\nfunc main() { http.ListenAndServe(\":80\", nil) }\n")
	f.Fuzz(func(_ *testing.T, content string) {
		for _, names := range []string{
			"requirements.txt main.py Procfile", "pyproject.toml app/__init__.py", "go.mod main.go",
			"Gemfile config.ru", "composer.json public/index.php", "a.csproj Program.cs",
		} {
			Find(NewSources(strings.Fields(names), func(string) string { return content }))
		}
	})
}
