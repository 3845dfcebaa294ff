package detect

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

// module is a folder with the sources of one application.
type module struct {
	folder string
	// marker is the file by which the module was recognized.
	marker string
	// kind is one of the kinds of package project that have a recipe.
	kind string
	// names are what packages and images call it.
	names []string
	// needs are postgres and redis, if the module has a client for them.
	needs []string
	// java is set for Spring Boot, pkg for Node, and server for the other kinds.
	java   java
	pkg    packageJSON
	server serve.Server
	// parts are the folders of the libraries in the repository that it uses.
	parts []string
}

// root returns the folder with the module's list of dependencies. Only a program in Go is below it.
func (m module) root() string {
	if m.kind == project.KindGo {
		return path.Dir(m.marker)
	}
	return m.folder
}

// addParts adds libraries of the repository to a module, with their databases.
func (t *tree) addParts(m *module, folders []string) {
	m.parts = folders
	for _, folder := range folders {
		m.needs = append(m.needs, t.databases(folder)...)
	}
	slices.Sort(m.needs)
	m.needs = slices.Compact(m.needs)
}

// modules returns the applications that can be built without a Dockerfile.
func (t *tree) modules() []module {
	var modules []module
	files, packages := t.buildFiles(), t.packages()
	for _, folder := range t.names {
		if b, found := files[folder]; found {
			if m, ok := t.springModule(folder, b, files); ok && !known(modules, m) {
				modules = append(modules, m)
			}
		}
		servers := t.servers(folder, modules)
		modules = append(modules, servers...)
		// With Django, Rails or PHP, Node.js only builds scripts and style sheets.
		onlyAssets := slices.ContainsFunc(servers, func(m module) bool { return m.server.OwnsAssets() })
		if p, found := packages[folder]; found && p.kind() != "" && !onlyAssets {
			if m := t.nodeModule(folder, packages); !known(modules, m) {
				modules = append(modules, m)
			}
		}
	}
	return modules
}

// noteSites notes the sites that run only in the browser, and that neither a Dockerfile nor another application serves.
func (f *Found) noteSites() []project.Note {
	var notes []project.Note
	packages := f.tree.packages()
	for _, folder := range f.tree.names {
		if p, found := packages[folder]; !found || !p.isSite() {
			continue
		}
		served := slices.ContainsFunc(f.recipes, func(r recipe) bool {
			return r.context == folder || path.Dir(r.file) == folder
		}) || slices.ContainsFunc(f.modules, func(m module) bool { return m.folder == folder })
		if !served {
			name := folderName(f.tree.root, folder)
			notes = append(notes, project.Note{File: path.Join(folder, "package.json"), LeftOut: name, Text: fmt.Sprintf(
				"%s does not run: it has no server. Add a Dockerfile that serves its files", name)})
		}
	}
	return notes
}

// known reports whether a module is a copy of an earlier one, such as the former place of the same application.
func known(modules []module, m module) bool {
	return slices.ContainsFunc(modules, func(other module) bool {
		return m.kind == other.kind && len(m.names) > 0 && slices.Equal(m.names, other.names)
	})
}

func (t *tree) springModule(folder string, b buildFile, files map[string]buildFile) (module, bool) {
	m := module{folder: folder, marker: b.name, kind: project.KindSpringBoot, java: resolve(folder, files)}
	if m.java.boot == 0 && !m.java.needs("spring-boot") || t.springApplication(folder) == "" {
		return m, false
	}
	m.names = []string{b.artifact}
	m.needs = needs(
		m.java.needs("postgresql"),
		m.java.needs("data-redis", "session-data-redis", "jedis", "lettuce", "redisson"),
	)
	return m, true
}

func (t *tree) nodeModule(folder string, packages map[string]packageJSON) module {
	p := packages[folder]
	m := module{folder: folder, marker: path.Join(folder, "package.json"), kind: p.kind(), pkg: p}
	if p.Name != "" {
		m.names = []string{path.Base(p.Name)}
	}
	m.needs = t.databases(folder)
	t.addParts(&m, slices.DeleteFunc(sortedKeys(packages), func(other string) bool {
		_, uses := p.Dependencies[packages[other].Name]
		return !uses
	}))
	return m
}

// port returns where the application listens for these variables of its container. The place is empty if the port is
// only the default of the framework.
func (t *tree) port(m module, env map[string]string) (int, place) {
	switch m.kind {
	case project.KindSpringBoot:
		s := t.readSpring(m.folder, env).get("server.port")
		if port := number(s.value); port > 0 {
			return port, s.place
		}
		return 8080, place{}
	case project.KindNextJS, project.KindNode:
		if port := m.pkg.port(); port > 0 {
			return port, place{m.marker, lineWith(t.read(m.marker), `"start"`)}
		}
		if port := number(env["PORT"]); port > 0 {
			return port, place{}
		}
		if m.kind == project.KindNode {
			if port, at := t.nodeListener(m.folder); port > 0 {
				return port, at
			}
		}
		return 3000, place{}
	}
	if port := number(env["PORT"]); port > 0 {
		return port, place{}
	}
	at := m.server.At
	if at.File != "" {
		at.File = path.Join(path.Dir(m.marker), at.File)
	}
	return m.server.Port, place(at)
}

// health returns the path that says whether a Spring Boot application is ready. With Spring Security it can need a
// login, so only the port is checked then.
func (t *tree) health(m module, env map[string]string) string {
	if m.kind != project.KindSpringBoot || !m.java.needs("starter-actuator") || m.java.needs("security", "oauth2") {
		return ""
	}
	c := t.readSpring(m.folder, env)
	if c.get("management.server.port").value != "" {
		return ""
	}
	base := c.get("management.endpoints.web.base-path").value
	if base == "" {
		base = "/actuator"
	}
	context := c.get("server.servlet.context-path").value + c.get("spring.webflux.base-path").value
	return path.Join("/", context, base, "health/readiness")
}

// lineWith returns the number of the first line that contains the text, or 1.
func lineWith(content, text string) int {
	if at := strings.Index(content, text); at >= 0 {
		return lineAt(content, at)
	}
	return 1
}
