package detect

import (
	"path"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

// serverMarkers are files that a folder with a server of these languages has.
var serverMarkers = []string{
	"requirements.txt", "pyproject.toml", "Pipfile", "manage.py", "main.py", "app.py", "go.mod", "composer.json",
	"index.php", "Gemfile", "config.ru",
}

// servers returns the servers whose sources are in a folder, and not in an application that was found before.
func (t *tree) servers(folder string, earlier []module) []module {
	marked := slices.ContainsFunc(t.folders[folder], func(name string) bool {
		return (slices.Contains(serverMarkers, name) || path.Ext(name) == ".csproj") && t.has(folder, name)
	})
	if !marked {
		return nil
	}
	var names []string
	for _, name := range t.names {
		relative, inside := strings.CutPrefix(name+"/", folder+"/")
		if folder == "." {
			relative, inside = name+"/", true
		}
		if !inside {
			continue
		}
		for _, file := range t.folders[name] {
			names = append(names, path.Join(relative, file))
		}
	}
	sources := serve.NewSources(names, func(name string) string { return t.read(path.Join(folder, name)) })
	var found []module
	for _, s := range serve.Find(sources) {
		m := module{folder: folder, marker: path.Join(folder, s.Marker), kind: s.Kind, server: s, needs: t.databases(folder)}
		if s.Kind == project.KindGo {
			m.folder = path.Join(folder, s.Folder)
		}
		if s.Kind == project.KindDotNet {
			t.addParts(&m, t.referencedProjects(m.marker))
		}
		if !slices.ContainsFunc(earlier, func(other module) bool { return t.isPart(m, other) }) {
			found = append(found, m)
		}
	}
	return found
}

// isPart reports whether a module is a folder of another one, such as the package of a Django project. It lists no
// dependencies of its own then.
func (t *tree) isPart(m, other module) bool {
	return m.kind == other.kind && (other.folder == "." || strings.HasPrefix(m.folder, other.folder+"/")) &&
		!slices.ContainsFunc(t.folders[m.folder], serve.IsManifest)
}

// isServer reports whether the sources say how the module starts, and no framework's own files.
func (m module) isServer() bool { return m.server.Kind != "" }
