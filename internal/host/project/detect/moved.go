package detect

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// fixMoved returns how to build a service whose Dockerfile does not exist: as the repository's application that it is.
// apps are all services of the Compose file.
func (f Found) fixMoved(app project.App, apps []project.App) (Service, bool) {
	if app.Kind != project.KindDockerfile || app.DockerfileText != "" {
		return Service{}, false
	}
	if _, err := os.Stat(filepath.Join(app.Path, app.Dockerfile)); err == nil {
		return Service{}, false
	}
	candidates := slices.DeleteFunc(slices.Clone(f.found), func(s Service) bool {
		return !f.canBe(app, s) || slices.ContainsFunc(apps, func(other project.App) bool {
			return other.Path == s.Path && other.Dockerfile == s.Dockerfile && s.Dockerfile != ""
		})
	})
	// A folder can have several applications. If two fit equally well, the user has to choose.
	slices.SortStableFunc(candidates, func(a, b Service) int { return fit(app, b) - fit(app, a) })
	if len(candidates) == 0 || fit(app, candidates[0]) < 0 ||
		len(candidates) > 1 && fit(app, candidates[0]) == fit(app, candidates[1]) {
		return Service{}, false
	}
	s, reason := candidates[0], f.relative(filepath.Join(app.Path, app.Dockerfile))+" does not exist"
	fix := Service{
		App:     project.App{Name: app.Name, Dockerfile: s.Dockerfile, Env: map[string]string{}},
		Origins: map[string]string{"dockerfile": reason},
	}
	if s.Path != app.Path {
		fix.Path = s.Path
	}
	if s.Kind != project.KindDockerfile {
		fix.Kind, fix.Command, fix.Origins = s.Kind, s.Command, map[string]string{"kind": reason}
	}
	if s.Kind == project.KindSpringBoot {
		for name, value := range packedEnvironment(f.recipes, s.module) {
			if _, set := app.Env[name]; !set {
				fix.Env[name] = value
			}
		}
	}
	return fix, true
}

// canBe reports whether an application has the sources of a service, or its name.
func (f Found) canBe(app project.App, s Service) bool {
	if s.Path == app.Path || s.module != nil && filepath.Join(f.tree.root, s.module.folder) == app.Path {
		return true
	}
	return s.Name == app.Name || app.Path != f.tree.root && filepath.Base(s.Path) == filepath.Base(app.Path)
}

// fit returns how well the name, the Dockerfile and the variables of a service fit an application. It is negative if
// they contradict it.
func fit(app project.App, s Service) (points int) {
	if s.Name == app.Name || strings.Contains(strings.ToLower(s.Dockerfile), app.Name) {
		points += 2
	}
	if name := filepath.Base(app.Dockerfile); name != "Dockerfile" && name == filepath.Base(s.Dockerfile) {
		points += 2
	}
	if s.module == nil {
		return points
	}
	has := func(prefixes ...string) bool {
		return slices.ContainsFunc(sortedKeys(app.Env), func(name string) bool {
			return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
		})
	}
	isJava, isNode := has("SPRING_"), has("NEXT_", "NODE_ENV")
	switch kind := s.module.kind; {
	case isJava == isNode:
		return points
	case isJava && kind == project.KindSpringBoot, isNode && (kind == project.KindNode || kind == project.KindNextJS):
		return points + 1
	}
	return points - 1
}
