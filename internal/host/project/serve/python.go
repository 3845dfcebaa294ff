package serve

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// pythonPort is the default port of Python's servers.
const pythonPort = 8000

// pythonManifests are the files that list the dependencies of a Python project.
var pythonManifests = []string{"pyproject.toml", "requirements.txt", "Pipfile", "setup.py"}

// findPython finds the server of a Python application: the one in its Procfile, Django, or the object that a framework
// such as FastAPI or Flask serves.
func findPython(s Sources) (Server, bool) {
	server := Server{
		Kind: project.KindPython, Marker: s.first(pythonManifests...), Folder: ".", Port: pythonPort,
	}
	django, isDjango := s.django(server)
	// A project in another language can have a script in Python.
	onlyPython := len(s.With(".py")) > 0 && (isDjango || s.first("package.json", "go.mod", "pom.xml") == "")
	if command, at := s.process("web"); command != "" && (server.Marker != "" || onlyPython) {
		if isDjango && django.Folder == "." {
			server.Marker, server.Prepare = django.Marker, django.Prepare
			server.Settings, server.OtherSettings = django.Settings, django.OtherSettings
		}
		server.Marker = cmp.Or(server.Marker, at.File)
		server.Packages = pythonServers(command)
		if release, _ := s.process("release"); release != "" {
			server.Prepare = append(server.Prepare, release)
		}
		return server.commanded(command, at), true
	}
	if isDjango {
		return django, true
	}
	return s.pythonApp(server)
}

// pythonServers returns the packages of the servers that a command starts.
func pythonServers(command string) []string {
	var packages []string
	for _, name := range []string{"gunicorn", "uvicorn", "daphne", "hypercorn", "waitress"} {
		if strings.Contains(command, name) {
			packages = append(packages, name)
		}
	}
	return packages
}

var (
	settingsModule = regexp.MustCompile(`DJANGO_SETTINGS_MODULE["'],\s*["']([\w.]+)["']`)
	asyncDjango    = regexp.MustCompile(`(?i)\b(channels|daphne)\b`)
)

// django finds a Django project by its manage.py.
func (s Sources) django(server Server) (Server, bool) {
	i := slices.IndexFunc(s.names, func(name string) bool {
		return path.Base(name) == "manage.py" && strings.Contains(s.read(name), "django")
	})
	if i < 0 {
		return server, false
	}
	server.Marker, server.Folder = s.names[i], path.Dir(s.names[i])
	settings := ""
	if match := settingsModule.FindStringSubmatch(s.read(server.Marker)); match != nil {
		settings = match[1]
	}
	server.Settings, server.OtherSettings = settings, settings != "" && s.servesOtherThan(settings)
	server.Prepare = []string{"python manage.py migrate --noinput"}
	dependencies := s.pythonDependencies()
	if module := s.gateway(server.Folder, "asgi.py", settings); module != "" && asyncDjango.MatchString(dependencies) {
		server.Start, server.Packages = asgi(module+":application"), []string{pinnedUvicorn}
		return server, true
	}
	module := s.gateway(server.Folder, "wsgi.py", settings)
	if module == "" {
		server.Start = "python manage.py runserver --noreload 0.0.0.0:$PORT"
		return server, true
	}
	server.Start, server.Packages = wsgi(module+":application"), []string{pinnedGunicorn}
	if strings.Contains(strings.ToLower(dependencies), "whitenoise") {
		server.Prepare = append(server.Prepare, "python manage.py collectstatic --noinput")
	} else {
		// Gunicorn does not serve static files, which manage.py runserver does.
		server.Start = "DJANGO_WSGI=" + module + " " + wsgi("pawskind_django:application")
	}
	return server, true
}

// servesOtherThan reports whether a file for Django's servers names other settings than these.
func (s Sources) servesOtherThan(settings string) bool {
	return slices.ContainsFunc(s.names, func(name string) bool {
		if base := path.Base(name); base != "wsgi.py" && base != "asgi.py" {
			return false
		}
		match := settingsModule.FindStringSubmatch(s.read(name))
		return match != nil && match[1] != settings
	})
}

// gateway returns the module with this file name in a Django project: that next to the settings, or else the first one.
func (s Sources) gateway(folder, file, settings string) string {
	var modules []string
	for _, name := range s.names {
		relative, ok := below(folder, name)
		if ok && path.Base(name) == file && relative != file {
			modules = append(modules, ModuleName(relative))
		}
	}
	for parent := settings; parent != ""; parent = parent[:max(strings.LastIndex(parent, "."), 0)] {
		if module := parent + "." + strings.TrimSuffix(file, ".py"); slices.Contains(modules, module) {
			return module
		}
	}
	if len(modules) == 0 {
		return ""
	}
	return modules[0]
}

// pythonDependencies returns the text of all files that list dependencies.
func (s Sources) pythonDependencies() string {
	var text strings.Builder
	for _, name := range s.names {
		if slices.Contains(pythonManifests, name) || strings.Contains(name, "requirements") && path.Ext(name) == ".txt" {
			text.WriteString(s.read(name) + "\n")
		}
	}
	return text.String()
}

var (
	// pythonObject matches an object that a server can serve: name, then the class or function that makes it.
	pythonObject = regexp.MustCompile(`(?m)^(\w+)(?:\s*:\s*[\w.]+)?\s*=\s*(?:\w+\.)?(FastAPI|Starlette|Litestar|Quart|` +
		`Flask|APIFlask|Bottle|(?:create|make|build|get)_(?:app|application|api))\(`)
	// pythonFactory matches a function that makes such an object.
	pythonFactory = regexp.MustCompile(`(?m)^def ((?:create|make|build)_(?:app|application|api))\(`)
	// pythonImport matches the import of such an object in a file that starts or names it.
	pythonImport = regexp.MustCompile(`(?m)^from\s+[\w.]+\s+import\s+(?:.*\b)?(app|application)\b`)
	pythonStarts = regexp.MustCompile(`\b(?:app|application)\.run\(|uvicorn\.run\(`)
	// pythonProgram matches programs that contain their server.
	pythonProgram = regexp.MustCompile(`(?m)^\s*(?:from|import)\s+(aiohttp|tornado|sanic|cherrypy|http\.server|gradio|` +
		`nicegui|grpc|wsgiref|socketserver|twisted)\b`)
	pythonMain    = regexp.MustCompile(`(?m)^if __name__ == ["']__main__["']`)
	asyncObject   = regexp.MustCompile(`\b(FastAPI|Starlette|Litestar|Quart)\b|(?i)\b(fastapi|starlette|litestar|quart)\b`)
	flaskVariable = regexp.MustCompile(`(?m)^(?:export )?FLASK_APP=["']?([\w./]+?)(?:\.py)?(?::(\w+))?["']?\s*$`)
	pythonPortArg = regexp.MustCompile(`\bport\s*=\s*(?:int\()?` +
		`(?:os\.(?:getenv|environ\.get)\(\s*["']\w+["']\s*,\s*)?["']?(\d{2,5})\b`)
)

// pythonNames are the usual names of the file with the application, the most likely one first.
var pythonNames = []string{"asgi.py", "wsgi.py", "main.py", "app.py", "application.py", "server.py", "run.py", "api.py",
	"__init__.py"}

// pythonApp finds the object that a framework serves, or the program that contains the server.
func (s Sources) pythonApp(server Server) (Server, bool) {
	files := s.With(".py")
	slices.SortStableFunc(files, func(a, b string) int {
		return cmp.Or(cmp.Compare(strings.Count(a, "/"), strings.Count(b, "/")), cmp.Compare(likely(a), likely(b)))
	})
	if object, ok := s.flaskApp(); ok {
		server.Marker = cmp.Or(server.Marker, ".flaskenv")
		return server.serving(object, "Flask"), true
	}
	for _, find := range []func(file, content string) string{objectIn, factoryIn} {
		for _, file := range files {
			content := s.read(file)
			object := find(file, content)
			if object == "" {
				continue
			}
			server.Marker = cmp.Or(server.Marker, file)
			server.Port, server.At = pythonPortIn(file, content)
			framework := content
			if !asyncObject.MatchString(content) && !strings.Contains(content, "Flask(") {
				framework = s.pythonDependencies()
			}
			root, relative := s.importRoot(file, content)
			server = server.serving(ModuleName(relative)+":"+object, framework)
			if path.Base(root) == "src" { // programs are started next to it
				server.Start, root = "PYTHONPATH="+path.Base(root)+" "+server.Start, path.Dir(root)
			}
			server.Folder = root
			return server, true
		}
	}
	return s.pythonProgram(server, files)
}

// likely returns the position of a file among the usual names.
func likely(file string) int {
	if i := slices.Index(pythonNames, path.Base(file)); i >= 0 {
		return i
	}
	return len(pythonNames)
}

func objectIn(file, content string) string {
	if match := pythonObject.FindStringSubmatch(content); match != nil {
		return match[1]
	}
	named := path.Base(file) == "wsgi.py" || path.Base(file) == "asgi.py" || pythonStarts.MatchString(content)
	if match := pythonImport.FindStringSubmatch(content); named && match != nil {
		return match[1]
	}
	return ""
}

func factoryIn(_, content string) string {
	if match := pythonFactory.FindStringSubmatch(content); match != nil {
		return match[1] + "()"
	}
	return ""
}

// flaskApp returns the object that the variable FLASK_APP names.
func (s Sources) flaskApp() (string, bool) {
	match := flaskVariable.FindStringSubmatch(s.read(".flaskenv"))
	if match == nil {
		return "", false
	}
	module := strings.ReplaceAll(match[1], "/", ".")
	if match[2] != "" {
		return module + ":" + match[2], true
	}
	for _, file := range []string{match[1] + ".py", match[1] + "/__init__.py"} {
		if !s.Has(file) {
			continue
		}
		content := s.read(file)
		return module + ":" + cmp.Or(objectIn(file, content), factoryIn(file, content), "app"), true
	}
	return "", false
}

// serving completes a server for an object such as shop.main:app. framework is a text that names its framework.
func (s Server) serving(object, framework string) Server {
	if !asyncObject.MatchString(framework) {
		s.Start, s.Packages = wsgi(object), []string{pinnedGunicorn}
		return s
	}
	s.Packages = []string{pinnedUvicorn}
	if factory, ok := strings.CutSuffix(object, "()"); ok {
		object = "--factory " + factory
	}
	s.Start = asgi(object)
	return s
}

// Two processes use two CPUs. Threads let a slow request not block the others.
func wsgi(object string) string {
	if strings.Contains(object, "(") {
		object = "'" + object + "'"
	}
	return "gunicorn --bind 0.0.0.0:$PORT --workers 2 --threads 4 --access-logfile - " + object
}

// These are the servers of projects that have none.
const (
	pinnedGunicorn = "gunicorn==27.0.1"
	pinnedUvicorn  = "uvicorn[standard]==0.58.0"
)

func asgi(object string) string { return "uvicorn --host 0.0.0.0 --port $PORT " + object }

// pythonProgram finds a program that is started itself.
func (s Sources) pythonProgram(server Server, files []string) (Server, bool) {
	for _, file := range files {
		content := s.read(file)
		if strings.Contains(content, "import streamlit") && !strings.Contains(file, "/") {
			server.Marker, server.Port = cmp.Or(server.Marker, file), 8501
			server.Start = "streamlit run --server.headless true --server.address 0.0.0.0 --server.port $PORT " + file
			return server, true
		}
		if pythonProgram.MatchString(content) && pythonMain.MatchString(content) {
			server.Marker = cmp.Or(server.Marker, file)
			server.Port, server.At = pythonPortIn(file, content)
			server.Start = "python " + file
			return server, true
		}
	}
	return server, false
}

// pythonPortIn returns the port that a file passes to its server.
func pythonPortIn(file, content string) (int, Place) {
	if match := pythonPortArg.FindStringSubmatchIndex(content); match != nil {
		return number(content[match[2]:match[3]]), Place{file, lineAt(content, match[0])}
	}
	return pythonPort, Place{}
}

var pythonImports = regexp.MustCompile(`(?m)^\s*(?:from|import)\s+(\w+)`)

// importRoot returns the folder that the imports of a file are relative to, and the file's path below it.
func (s Sources) importRoot(file, content string) (root, relative string) {
	best, root := -1, "."
	candidates := []string{"."}
	for folder := path.Dir(file); folder != "."; folder = path.Dir(folder) {
		candidates = slices.Insert(candidates, 1, folder)
	}
	for _, candidate := range candidates {
		found := 0
		for _, match := range pythonImports.FindAllStringSubmatch(content, -1) {
			module := path.Join(candidate, match[1])
			isLocal := s.Has(module+".py") ||
				slices.ContainsFunc(s.names, func(name string) bool { return strings.HasPrefix(name, module+"/") })
			if isLocal {
				found++
			}
		}
		if found > best {
			best, root = found, candidate
		}
	}
	relative, _ = below(root, file)
	return root, relative
}

// below returns the path of a file relative to a folder that contains it.
func below(folder, name string) (string, bool) {
	if folder == "." {
		return name, true
	}
	return strings.CutPrefix(name, folder+"/")
}

// ModuleName returns the name by which Python imports a file.
func ModuleName(file string) string {
	return strings.ReplaceAll(strings.TrimSuffix(strings.TrimSuffix(file, ".py"), "/__init__"), "/", ".")
}
