package build

import (
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

// pythonProject is how a Python application is built.
type pythonProject struct {
	serve.Server
	// Version is the version that the project asks for, such as 3.11. It is empty if Debian's fits.
	Version string
	// Install is the command that installs the dependencies.
	Install string
	// Compile and Run are Debian packages for dependencies in C: for their installation, and for the server.
	Compile, Run []string
	// Sources is set if the installation needs the sources.
	Sources bool
}

// debianPython is the version of Debian trixie.
const debianPython = "3.13"

// pythonInstalls are commands that install the dependencies into the virtual environment, by the file that lists them.
// The first file that exists counts.
var pythonInstalls = []struct{ file, command string }{
	{"uv.lock", "uv sync --frozen --no-dev --no-install-project"},
	{"poetry.lock", "uvx poetry install --only main --no-root || " +
		"{ uvx poetry lock && uvx poetry install --only main --no-root; }"},
	{"pdm.lock", "uvx pdm export --prod --without-hashes -o /tmp/list.txt && uv pip install -r /tmp/list.txt"},
	{"Pipfile.lock", "uvx pipenv requirements > /tmp/list.txt && uv pip install -r /tmp/list.txt"},
	{"requirements.txt", "uv pip install -r requirements.txt"},
	{"requirements/production.txt", "uv pip install -r requirements/production.txt"},
	{"requirements/base.txt", "uv pip install -r requirements/base.txt"},
	{"Pipfile", "uvx pipenv lock && uvx pipenv requirements > /tmp/list.txt && uv pip install -r /tmp/list.txt"},
	{"pyproject.toml", "uv pip install -r pyproject.toml"},
	{"setup.py", "uv pip install ."},
}

// pythonLibraries are Debian packages for dependencies that are compiled or that load a library of the system.
var pythonLibraries = []struct {
	name         *regexp.Regexp
	compile, run string
}{
	{regexp.MustCompile(`(?i)\bpsycopg`), "libpq-dev", "libpq5"},
	{regexp.MustCompile(`(?i)\bmysqlclient\b`), "default-libmysqlclient-dev pkg-config", "libmariadb3"},
	{regexp.MustCompile(`(?i)\bweasyprint\b`), "", "libpango-1.0-0 libpangoft2-1.0-0 libharfbuzz-subset0"},
	{regexp.MustCompile(`(?i)\bpython-magic\b`), "", "libmagic1"},
	{regexp.MustCompile(`(?i)\bpython-ldap\b`), "libldap-dev libsasl2-dev", "libldap2"},
	{regexp.MustCompile(`(?i)\bopencv-(contrib-)?python\b`), "", "libgl1 libglib2.0-0t64"},
	{regexp.MustCompile(`(?i)\bgit\+https?:`), "git", ""},
}

var (
	poetrySection = regexp.MustCompile(`(?m)^\[tool\.poetry\.dependencies\]`)
	// ownPackage matches the project itself in requirements.txt.
	ownPackage = regexp.MustCompile(`(?m)^\s*(-e\s+|--editable[ =])?(\.|file:)`)
	// frameworks are installed for a project that lists no dependencies.
	frameworks = regexp.MustCompile(`(?m)^\s*(?:from|import)\s+(django|fastapi|flask|streamlit|aiohttp|tornado)\b`)
)

// readPython finds out how an application is built.
func readPython(folder string, s serve.Server) pythonProject {
	p := pythonProject{Server: s, Version: pythonVersion(folder)}
	text := ""
	for _, install := range pythonInstalls {
		content, err := confined.ReadText(filepath.Join(folder, install.file))
		if err != nil {
			continue
		}
		text += string(content) + "\n"
		if p.Install == "" {
			p.Install = install.command
			p.Sources = install.file == "setup.py" || path.Ext(install.file) == ".txt" && ownPackage.Match(content)
		}
		if install.file == "pyproject.toml" && p.Install == install.command && poetrySection.Match(content) {
			p.Install = "uvx poetry lock && uvx poetry install --only main --no-root"
		}
	}
	if devSettings.MatchString(s.Settings) && p.Install != "" {
		p.Install = withDevelopment(folder, p.Install)
	}
	if p.Install == "" {
		p.Install = "true"
		p.Packages = append(slices.Clone(p.Packages), importedFrameworks(folder)...)
	}
	for _, library := range pythonLibraries {
		if library.name.MatchString(text) {
			p.Compile = append(p.Compile, strings.Fields(library.compile)...)
			p.Run = append(p.Run, strings.Fields(library.run)...)
		}
	}
	return p
}

var (
	// devSettings matches Django's settings for development, which load packages such as the debug toolbar.
	devSettings = regexp.MustCompile(`[._](dev|development|local)$`)
	allGroups   = strings.NewReplacer(
		" --no-dev", "", " --only main", "", " --prod", "", "requirements >", "requirements --dev >")
)

// withDevelopment returns a command that also installs the dependencies for development. The application may not need
// them, so their failure does not end the build.
func withDevelopment(folder, install string) string {
	more := allGroups.Replace(install)
	for _, name := range []string{
		"requirements/local.txt", "requirements/dev.txt", "requirements/development.txt", "requirements-dev.txt",
		"requirements_dev.txt",
	} {
		if more == install && confined.Exists(folder, name) {
			more = "uv pip install -r " + name
		}
	}
	if more == install {
		return install
	}
	return "{ " + install + "; } && { " + more + " || true; }"
}

// importedFrameworks returns the frameworks that the files in a folder import.
func importedFrameworks(folder string) []string {
	var found []string
	files, _ := confined.Glob(folder, "*.py")
	for _, file := range files {
		content, _ := confined.ReadFile(file)
		for _, match := range frameworks.FindAllSubmatch(content, -1) {
			found = append(found, string(match[1]))
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// pythonWishes match the version in the files that name it.
var pythonWishes = []struct {
	file    string
	pattern *regexp.Regexp
}{
	{".python-version", regexp.MustCompile(`(?m)^(?:python-|cpython-)?(3\.\d+)`)},
	{"runtime.txt", regexp.MustCompile(`(?m)^python-(3\.\d+)`)},
	{"Pipfile", regexp.MustCompile(`(?m)^python_version\s*=\s*"(3\.\d+)"`)},
	{"pyproject.toml", regexp.MustCompile(`(?m)^(?:requires-python|python)\s*=\s*["']([^"']+)["']`)},
}

// pythonVersion returns the version that a project asks for, and nothing if Debian's fits.
func pythonVersion(folder string) string {
	for _, wish := range pythonWishes {
		content, _ := confined.ReadFile(filepath.Join(folder, wish.file))
		if match := wish.pattern.FindSubmatch(content); match != nil {
			return otherVersion(string(match[1]), debianPython, "3.14", "3.12", "3.11", "3.10", "3.9")
		}
	}
	return ""
}

// manifest reports whether installing the dependencies needs a file.
func (p pythonProject) manifest(name string) bool {
	return p.Sources || slices.ContainsFunc(pythonInstalls, func(i struct{ file, command string }) bool {
		return i.file == name
	}) || strings.HasPrefix(name, "requirements") && path.Ext(name) == ".txt" || name == "setup.cfg" ||
		name == ".python-version" || name == "constraints.txt"
}

func (p pythonProject) describe(w *way) {
	maps.Copy(w.image.Args, map[string]string{
		"INSTALL": p.Install, "PACKAGES": strings.Join(p.Packages, " "),
		"COMPILE": strings.Join(p.Compile, " "), "RUN": strings.Join(p.Run, " "),
	})
}
