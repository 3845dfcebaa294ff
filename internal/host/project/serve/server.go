// Package serve finds out from the sources of an application how its server starts and where it listens. It knows the
// languages whose projects do not say this in one place, such as Python and Go.
package serve

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// Sources are the files of one application. Their names are relative to its folder.
type Sources struct {
	names []string
	read  func(name string) string
}

// manifest matches the files that make a folder an application of its own.
var manifest = regexp.MustCompile(`^(requirements\.txt|pyproject\.toml|Pipfile|setup\.py|go\.mod|composer\.json|` +
	`Gemfile|package\.json|pom\.xml|build\.gradle(\.kts)?|.+\.csproj)$`)

// IsManifest reports whether a file lists the dependencies of an application.
func IsManifest(name string) bool { return manifest.MatchString(name) }

// unrelated matches folders with copies of other projects, and with sources that no server needs.
var unrelated = regexp.MustCompile(`(?i)(^|/)(\.[^/]+|node_modules|vendor|venv|env|__pycache__|tests?|testdata|spec|` +
	`examples?|docs?|migrations)/`)

// NewSources selects the files of one application. It leaves out nested folders that are applications of their own.
func NewSources(names []string, read func(name string) string) Sources {
	var nested []string
	for _, name := range names {
		if folder := path.Dir(name); folder != "." && IsManifest(path.Base(name)) {
			nested = append(nested, folder+"/")
		}
	}
	s := Sources{read: read}
	for _, name := range names {
		inner := slices.ContainsFunc(nested, func(folder string) bool { return strings.HasPrefix(name, folder) })
		if !inner && !unrelated.MatchString(name) {
			s.names = append(s.names, name)
		}
	}
	slices.SortFunc(s.names, func(a, b string) int {
		return cmp.Or(cmp.Compare(strings.Count(a, "/"), strings.Count(b, "/")), cmp.Compare(a, b))
	})
	return s
}

// Has reports whether a file exists.
func (s Sources) Has(name string) bool { return slices.Contains(s.names, name) }

// first returns the first of the names that exists, or an empty string.
func (s Sources) first(names ...string) string {
	if i := slices.IndexFunc(names, s.Has); i >= 0 {
		return names[i]
	}
	return ""
}

// maxFiles limits how many source files are read.
const maxFiles = 3000

// With returns the files with this extension, those next to the root first.
func (s Sources) With(extension string) []string {
	var names []string
	for _, name := range s.names {
		if path.Ext(name) == extension && len(names) < maxFiles {
			names = append(names, name)
		}
	}
	return names
}

// Place is a line of a file.
type Place struct {
	File string
	Line int
}

// Server is how an application starts.
type Server struct {
	// Kind is one of the kinds of package project.
	Kind string
	// Marker is the file by which the application was recognized.
	Marker string
	// Folder is where the commands run, and the main package of a Go module.
	Folder string
	// Prepare are shell commands that run before the server, such as migrations.
	Prepare []string
	// Start is the shell command of the server. It listens on $PORT.
	Start string
	// Packages are what Start needs besides the dependencies of the project.
	Packages []string
	// Port is where it listens by default. At is the line that says so; it is empty for a port of the framework.
	Port int
	At   Place
	// Settings is the module that manage.py of Django takes. OtherSettings is set if the server would take another.
	Settings      string
	OtherSettings bool
	// Others are the main packages of a Go module that open no port.
	Others []string
}

// Find returns the servers of an application. Only a Go module can have several.
func Find(s Sources) []Server {
	for _, find := range []func(Sources) (Server, bool){findRuby, findPHP, findPython, findDotNet} {
		if server, ok := find(s); ok {
			return []Server{server}
		}
	}
	return findGo(s)
}

// OwnsAssets reports whether a package.json in the folder of the server builds its scripts and style sheets, and is no
// server itself.
func (s Server) OwnsAssets() bool {
	return s.Kind == project.KindPHP || s.Kind == project.KindRuby || path.Base(s.Marker) == "manage.py"
}

// procfileLine matches a process of a Procfile.
var procfileLine = regexp.MustCompile(`(?m)^([\w-]+):[ \t]*(\S.*?)[ \t\r]*$`)

// Process is a line of a Procfile. The server is named web.
type Process struct {
	Name, Command string
	Line          int
}

// Processes returns the processes of a Procfile.
func Processes(content string) (list []Process) {
	for i, line := range strings.Split(content, "\n") {
		if match := procfileLine.FindStringSubmatch(line); match != nil {
			list = append(list, Process{match[1], match[2], i + 1})
		}
	}
	return list
}

// process returns the command of a process in the Procfile, with its place.
func (s Sources) process(name string) (command string, at Place) {
	if !s.Has("Procfile") {
		return "", Place{}
	}
	for _, p := range Processes(s.read("Procfile")) {
		if p.Name == name {
			return p.Command, Place{"Procfile", p.Line}
		}
	}
	return "", Place{}
}

// optionPort matches the port in a command, such as --port 8000 or -b 0.0.0.0:8000.
var optionPort = regexp.MustCompile(`(?:--port|-p|--bind|-b|\b0\.0\.0\.0)[=\s:]+(?:[\w.\[\]]*:)?(\d{2,5})\b`)

// commanded returns the server that a command starts. The port in the command counts before the usual one.
func (s Server) commanded(command string, at Place) Server {
	s.Start = command
	if match := optionPort.FindStringSubmatch(command); match != nil {
		s.Port, s.At = number(match[1]), at
	}
	return s
}

// group returns a group of a match, or an empty string.
func group(content string, match []int, number int) string {
	if match[2*number] < 0 {
		return ""
	}
	return content[match[2*number]:match[2*number+1]]
}

func lineAt(content string, offset int) int { return strings.Count(content[:offset], "\n") + 1 }

func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}
