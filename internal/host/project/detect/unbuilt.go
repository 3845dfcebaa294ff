package detect

import (
	"path"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// noteUnbuilt names the sources with a client of a database for which neither a server nor a Dockerfile was found. A
// folder in the language of an application is taken for one of its libraries.
func (f *Found) noteUnbuilt() (notes []project.Note) {
	covered := map[string]bool{}
	cover := func(folder string) {
		for _, name := range f.tree.folders[folder] {
			covered[languageOfManifest(name)] = true
		}
	}
	for _, s := range f.found {
		cover(f.folderOf(s))
		if s.sources != nil {
			cover(s.sources.root())
		} else {
			cover(f.relative(s.Path))
		}
	}
	for _, m := range f.modules {
		if m.kind == project.KindNode && m.pkg.missingRuntime() != "" { // it has a note of its own
			cover(m.folder)
		}
	}
	for _, folder := range f.tree.names {
		for _, name := range f.tree.folders[folder] {
			language := languageOfManifest(name)
			if language == "" || covered[language] || len(f.tree.clientsIn(folder, name)) == 0 {
				continue
			}
			covered[language] = true
			notes = append(notes, project.Note{
				File: path.Join(folder, name), LeftOut: folderName(f.tree.root, folder),
				Text: "pawskind cannot build a server from these sources. To run them in the cluster, add a Dockerfile " +
					"beside this file, and run pawskind init --force",
			})
		}
	}
	return notes
}

// languageOfManifest returns one name for all files that list the dependencies of a language, and "" for other files.
func languageOfManifest(name string) string {
	switch {
	case path.Ext(name) == ".csproj":
		return ".csproj"
	case clients[name].postgres == nil:
		return ""
	case clients[name] == pythonClients:
		return "requirements.txt"
	case slices.Contains([]string{"pom.xml", "build.sbt"}, name) || strings.HasPrefix(name, "build.gradle"):
		return "pom.xml"
	}
	return name
}
