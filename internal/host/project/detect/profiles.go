package detect

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// chooseProfile activates the profile of Spring Boot for PostgreSQL, if the default one has another database.
func (f *Found) chooseProfile(s *Service) {
	folder := s.sources.folder
	if slices.Contains(s.DependsOn, "postgres") && !usesPostgres(f.tree.readSpring(folder, nil)) {
		if profile := f.tree.postgresProfile(folder); profile != "" {
			s.Env["SPRING_PROFILES_ACTIVE"] = profile
			s.Origins["env"] = "the configuration for PostgreSQL"
		}
	}
}

// overridable returns the properties by the variables that override them. Those that refer to a variable without a
// default are left out.
func (c springConfig) overridable() map[string]value {
	values := map[string]value{}
	for _, key := range sortedKeys(c.settings) {
		s := c.settings[key]
		if text, missing := c.expanded(s); len(missing) == 0 && variableForm.MatchString(key) {
			values[variableName(key)] = value{
				text: text, place: s.place, loaded: true, property: true, private: !c.tree.ignore.tracks(s.place.File),
			}
		}
	}
	return values
}

func usesPostgres(c springConfig) bool {
	return strings.Contains(c.get("spring.datasource.url").value+c.get("spring.r2dbc.url").value, "postgresql")
}

var profileFile = regexp.MustCompile(`^application-(.+)\.(?:ya?ml|properties)$`)

// postgresProfile returns the profile whose configuration has a data source for PostgreSQL. One for production is the
// last choice.
func (t *tree) postgresProfile(module string) string {
	var profiles []string
	for _, name := range t.folders[path.Join(module, "src/main/resources")] {
		match := profileFile.FindStringSubmatch(name)
		if match == nil || match[1] == "test" {
			continue
		}
		if usesPostgres(t.readSpring(module, map[string]string{"SPRING_PROFILES_ACTIVE": match[1]})) {
			profiles = append(profiles, match[1])
		}
	}
	slices.SortStableFunc(profiles, func(a, b string) int { return production(a) - production(b) })
	if len(profiles) == 0 {
		return ""
	}
	return profiles[0]
}

func production(profile string) int {
	if strings.HasPrefix(profile, "prod") {
		return 1
	}
	return 0
}
