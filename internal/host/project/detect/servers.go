package detect

import (
	"path"
	"regexp"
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
		if !slices.ContainsFunc(earlier, func(other module) bool { return t.isPart(m, other) }) {
			m.scan = scan{uses: t.variables(folder, sources, m.needs)}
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

// variablePatterns match the variables that sources read, by the extension of the files. The first pattern of each
// matches only those without a default.
var variablePatterns = map[string]struct{ needed, read *regexp.Regexp }{
	".py": {
		regexp.MustCompile(`(?:os\.)?\benviron\[["']([A-Z][A-Z0-9_]+)["']\]|` +
			`\b(?:env|config)(?:\.\w+)?\(\s*["']([A-Z][A-Z0-9_]+)["']\s*\)`),
		regexp.MustCompile(`\b(?:environ\.get|getenv|env|config)(?:\.\w+)?\(\s*["']([A-Z][A-Z0-9_]+)["']`),
	},
	".go": {read: regexp.MustCompile(`(?i)\w*env\w*\(\s*"([A-Z][A-Z0-9_]+)"`)},
	".php": {
		regexp.MustCompile(`\$_ENV\[["']([A-Z][A-Z0-9_]+)["']\](?:\s*;)`),
		regexp.MustCompile(`\b(?:env|getenv)\(\s*["']([A-Z][A-Z0-9_]+)["']`),
	},
	".rb": {
		regexp.MustCompile(`\bENV\.fetch\(\s*["']([A-Z][A-Z0-9_]+)["']\s*\)(?:\s*$)`),
		regexp.MustCompile(`\bENV(?:\[|\.fetch\(\s*)["']([A-Z][A-Z0-9_]+)["']`),
	},
	".cs": {read: regexp.MustCompile(`GetEnvironmentVariable\("([A-Z][A-Z0-9_]+)"\)`)},
}

// variables returns the variables that the sources of a server need. One with a default is only needed for the
// connection to a database, because the default is a server on the developer's machine, or for a secret.
func (t *tree) variables(folder string, sources serve.Sources, needs []string) []use {
	var s scan
	for extension, patterns := range variablePatterns {
		for _, file := range sources.With(extension) {
			content := t.read(path.Join(folder, file))
			for _, pattern := range []*regexp.Regexp{patterns.needed, patterns.read} {
				if pattern == nil {
					continue
				}
				for _, match := range pattern.FindAllStringSubmatchIndex(content, -1) {
					name := group(content, match, 1)
					if name == "" {
						name = group(content, match, 2)
					}
					database := connection(name) != "" && slices.Contains(needs, "postgres")
					if pattern == patterns.needed || database || ownSecret.MatchString(name) {
						s.add(name, place{path.Join(folder, file), lineAt(content, match[0])})
					}
				}
			}
		}
	}
	if sources.Has("config/application.rb") { // Rails reads it without a word in the sources
		s.add("SECRET_KEY_BASE", place{File: path.Join(folder, "config/application.rb"), Line: 1})
	}
	slices.SortFunc(s.uses, func(a, b use) int { return strings.Compare(a.name, b.name) })
	return s.uses
}
