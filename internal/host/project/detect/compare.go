package detect

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// Comparison is what a repository has besides the services of its Compose file. Each of its applications is a service
// of that file, is one of Missing, or has a note.
type Comparison struct {
	// Fixes are services that cannot be built as the Compose file says: their Dockerfile has moved, or needs the result
	// of a build that did not run.
	Fixes []Service
	// Missing are the applications and workers that run beside the services of the Compose file.
	Missing []Service
	// Notes are about these, and about the applications that do not run.
	Notes []project.Note
	// NoApp is set if only databases and tools run.
	NoApp bool
}

// Compare compares the applications of the repository with those of a Compose file. It adds them if that file has only
// databases and tools.
func (f Found) Compare(file string, stack project.Stack) Comparison {
	var c Comparison
	for _, app := range stack.Apps {
		if fix, needed := f.fixBuild(app); needed {
			c.Fixes = append(c.Fixes, fix)
		} else if fix, found := f.fixMoved(app, stack.Apps); found {
			c.Fixes = append(c.Fixes, fix)
		}
	}
	var own, published []string
	for _, app := range stack.Apps {
		switch {
		case slices.ContainsFunc(f.found, func(s Service) bool { return f.runs(app, s) }) || f.isBuiltApp(app):
			own = append(own, app.Name)
		case f.canBeApp(app, stack):
			published = append(published, app.Name)
		}
	}
	inactive := f.inactiveServices(file, stack)
	var missing []Service
	var others []string
	for _, s := range f.found {
		runs := func(app project.App) bool { return f.runs(app, s) }
		switch {
		case slices.ContainsFunc(stack.Apps, runs):
		case f.isChosen(s):
			missing = append(missing, s)
		case slices.ContainsFunc(inactive, runs) && (s.Path != f.tree.root || len(own) > 0): // its service has a note
		case f.isOneOfSeveral(s, inactive):
		case len(own) > 0 && slices.ContainsFunc(f.Compose, func(other string) bool { // that file has a note, or it runs
			return slices.ContainsFunc(f.inactiveServices(other, project.Stack{}), runs)
		}):
		case len(own)+len(published) > 0:
			others = append(others, s.Name)
		default:
			missing = append(missing, s)
		}
	}
	c.Missing, c.Notes = f.complete(missing, stack)
	if len(own)+len(published) == 0 {
		c.Notes, c.NoApp = slices.Concat(f.general, c.Notes), len(missing) == 0
	}
	if len(others) > 0 {
		c.Notes = append(c.Notes, notAdded(file, others, published))
	}
	return c
}

// Names returns the names of the applications that Choices.Add can have.
func (f Found) Names() (names []string) {
	for _, s := range f.found {
		names = append(names, s.Name)
	}
	return names
}

// isChosen reports whether the user wants an application beside the services of the Compose file.
func (f Found) isChosen(s Service) bool {
	return slices.Contains(f.choices.Add, s.Name) || slices.ContainsFunc(f.choices.Declared, func(app project.App) bool {
		return app.Path == s.Path && (app.Name == s.Name || app.Name == s.Name+"-app")
	})
}

// notAdded returns the note about applications that are not in the Compose file. published are the services whose
// image can be one of them.
func notAdded(file string, names, published []string) project.Note {
	text := fmt.Sprintf("Not in %s, so it does not run: %s. To run it", file, shorten(names))
	if len(published) > 0 {
		text = fmt.Sprintf("%s does not run from its sources, because the image of %s may have it. To run it anyway",
			shorten(names), shorten(published))
	}
	return project.Note{Text: text + ": pawskind init --force --add " + strings.Join(names, ",")}
}

// fixBuild returns a service with a recipe, if its Dockerfile only copies a jar that nobody has built.
func (f Found) fixBuild(app project.App) (Service, bool) {
	file := path.Join(f.relative(app.Path), filepath.ToSlash(app.Dockerfile))
	for _, r := range f.recipes {
		if app.Kind != project.KindDockerfile || r.file != file || r.module == nil || !needsBuild(r.content) ||
			r.content.Missing(app.Path) == "" {
			continue
		}
		fix := Service{
			App:     project.App{Name: app.Name, Kind: r.module.kind, Env: map[string]string{}},
			Origins: map[string]string{"kind": app.Dockerfile + " needs a jar that is built before"},
		}
		if folder := filepath.Join(f.tree.root, r.module.folder); folder != app.Path {
			fix.Path = folder
		}
		for name, value := range packedEnvironment(f.recipes, r.module) {
			if _, set := app.Env[name]; !set {
				fix.Env[name] = value
			}
		}
		return fix, true
	}
	return Service{}, false
}

// shorten joins the first names and counts the others.
func shorten(names []string) string {
	const most = 6
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}
