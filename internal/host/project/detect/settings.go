package detect

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/dockerfile"
)

// settings are the variables that an application reads, and their values on the developer's machine.
type settings struct {
	// kind is that of the sources, also if a Dockerfile builds them. It is empty for a language without a recipe.
	kind   string
	code   *code
	uses   map[string]use
	values map[string]value
	// shared is set if the files with variables are those of a folder above, which other applications use, too.
	shared bool
}

// settingsOf reads the settings of a service. It chooses the profile of a framework that has several.
func (f *Found) settingsOf(s *Service) settings {
	set := settings{code: s.code, uses: map[string]use{}}
	if s.sources != nil {
		set.kind = s.sources.kind
	}
	folder := f.folderOf(*s)
	own := folder
	for len(f.tree.envFiles(folder)) == 0 && folder != "." {
		folder = path.Dir(folder)
	}
	set.shared = folder != own && (set.kind != project.KindGo || !isBelow(s.sources.root(), folder))
	loads := !set.shared && f.loadsEnv(*s, set.kind)
	set.values = f.tree.envValues(folder, func(file envFile) bool {
		// The recipe copies Laravel's example if there is no .env.
		copied := file.name == ".env.example" && s.Kind == project.KindPHP && f.tree.has(folder, "artisan") &&
			!slices.Contains(f.tree.folders[folder], ".env")
		return loads && !file.example && !file.dev || copied
	})
	uses := slices.Concat(s.code.uses, s.code.connections)
	switch set.kind {
	case project.KindSpringBoot:
		f.chooseProfile(s)
		config := f.tree.readSpring(own, s.Env)
		uses = append(config.unset(), uses...)
		maps.Copy(set.values, config.overridable())
	case project.KindDotNet:
		maps.Copy(set.values, f.tree.appSettings(own))
		if slices.Contains(f.tree.folders[own], developmentSettings) ||
			strings.Contains(f.tree.read(path.Join(own, "Properties/launchSettings.json")), `"Development"`) {
			s.Env["ASPNETCORE_ENVIRONMENT"] = "Development"
		}
	case project.KindPHP:
		if s.recipe == nil && strings.Contains(f.tree.read(path.Join(own, "composer.json")), "symfony/framework-bundle") {
			s.Env["APP_ENV"] = "prod" // dev loads bundles of require-dev, which the recipe does not install
		}
	case project.KindRuby:
		if file := path.Join(own, "config/application.rb"); f.tree.has(path.Dir(file), path.Base(file)) {
			uses = append(uses, use{name: "SECRET_KEY_BASE", place: place{file, 1}}) // Rails itself reads it
			if s.recipe != nil && !s.recipe.sets("RAILS_ENV") && withoutDevelopment.MatchString(s.recipe.text) {
				s.Env["RAILS_ENV"] = "production"
			}
		}
	case project.KindPython:
		if server := s.sources.server; s.recipe == nil && server.OtherSettings {
			s.Env["DJANGO_SETTINGS_MODULE"] = server.Settings
		}
	}
	for _, u := range uses {
		if _, known := set.uses[u.name]; !known {
			set.uses[u.name] = u
		}
	}
	return set
}

// loadsEnv reports whether an application reads .env in its pod. The image has to have the file, and the library.
func (f *Found) loadsEnv(s Service, kind string) bool {
	if !s.code.loadsEnv || kind == project.KindRuby || kind == project.KindDotNet || kind == project.KindSpringBoot {
		return false
	}
	if s.recipe == nil {
		return true
	}
	copiesAll := slices.ContainsFunc(s.recipe.stage.Copies, func(c dockerfile.Copy) bool {
		return slices.Contains(c.Sources, ".")
	})
	return copiesAll && !strings.Contains(f.tree.read(path.Join(s.recipe.context, ".dockerignore")), "env")
}

// names returns the variables that the sources read or that a file sets.
func (s settings) names() []string {
	names := slices.Concat(sortedKeys(s.uses), sortedKeys(s.values))
	slices.Sort(names)
	return slices.Compact(names)
}

// isRead reports whether the application reads a variable. It does if its sources have the name.
func (s settings) isRead(name string) bool {
	_, used := s.uses[name]
	return used || s.code.words[name] || s.values[name].property || ofLibrary.MatchString(name)
}

// valueOf returns the value of a variable on the developer's machine: that of a file, or the default in the code.
func (s settings) valueOf(name string) value {
	if v := s.values[name]; v.text != "" {
		return v
	}
	return value{text: s.uses[name].fallback, place: s.uses[name].place}
}
