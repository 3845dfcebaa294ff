package detect

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// strictLoad is a call that reads .env, and stops the application if the file is missing.
type strictLoad struct {
	place place
	// inMain is set for a call in a main package of Go, which the other programs of the module do not run.
	inMain bool
	// variable is set if the call depends on it. The call runs if the variable has the value, or with unless, if it has
	// another one.
	variable, value string
	unless          bool
}

var (
	// strictLoads match such calls, by the extension of the file.
	strictLoads = map[string]*regexp.Regexp{
		".go": regexp.MustCompile(`godotenv\.(?:Load|Overload)\((?:"(?:\./)?\.env")?\)[;\s]*(?:if\s+)?\w+ != nil \{[^}]*?` +
			`(?:\.Fatal|[pP]anic\w*\(|os\.Exit\(|\breturn\b[^\n}]*[eE]rr)`),
		".rs":  regexp.MustCompile(`\bdotenv\(\)\s*(?:\.expect\(|\.unwrap\(\)|\?)`),
		".php": regexp.MustCompile(`Dotenv::create\w*\([^,;]*\)(?:;\s*\$\w+)?\s*->load\(\)`),
	}
	// checksFile matches code that handles a missing file.
	checksFile = regexp.MustCompile(`os\.Stat\(|(?:Is|Err)NotExist|file_exists\(|is_file\(|InvalidPathException`)
	// loadCondition matches a comparison of a variable whose block begins with the call.
	loadCondition = regexp.MustCompile(`Getenv\("(\w+)"\) ([!=])= "([^"]*)" \{[^{}]*$`)
	mainPackage   = regexp.MustCompile(`(?m)^package main\b`)
)

// strictLoadsIn returns the calls of a file that need .env.
func strictLoadsIn(file, content string) (loads []strictLoad) {
	pattern := strictLoads[path.Ext(file)]
	if pattern == nil {
		return nil
	}
	for _, match := range pattern.FindAllStringIndex(content, -1) {
		if checksFile.MatchString(content) {
			return nil
		}
		load := strictLoad{place: place{file, lineAt(content, match[0])}, inMain: mainPackage.MatchString(content)}
		if condition := loadCondition.FindStringSubmatch(content[:match[0]]); condition != nil {
			load.variable, load.value, load.unless = condition[1], condition[3], condition[2] == "!"
		}
		loads = append(loads, load)
	}
	return loads
}

// dotEnvNotes names the call that stops an application because its pod has no .env. group has the application and its
// workers.
func (f *Found) dotEnvNotes(c *connector, group []Service) []project.Note {
	folder := f.folderOf(*c.Service)
	if c.sources != nil {
		folder = c.sources.root()
	}
	copies := c.recipe == nil || f.loadsEnv(*c.Service, c.kind) || strings.Contains(f.tree.read(c.recipe.file), ".env")
	if copies && slices.Contains(f.tree.folders[folder], ".env") {
		return nil
	}
	for _, load := range c.Service.code.strictLoads {
		if load.inMain && c.sources != nil && path.Dir(load.place.File) != c.sources.folder || f.skips(c, group, load) {
			continue
		}
		advice := "Let it continue without that file"
		switch {
		case copies:
			advice = fmt.Sprintf("Create %s, which can be empty", path.Join(folder, ".env"))
		case load.unless && load.value != "":
			advice = fmt.Sprintf("To skip this call, set %s: %s under env of %s in %s", load.variable, load.value,
				namesOf(group), project.File)
		}
		return []project.Note{{
			File: load.place.File, Line: load.place.Line,
			Text: fmt.Sprintf("%s stops without .env, and its image does not get that file. %s", c.Name, advice),
		}}
	}
	return nil
}

// skips reports whether the variables of an application make it skip a call. A value in pawskind.yaml is kept.
func (f *Found) skips(c *connector, group []Service, load strictLoad) bool {
	if load.variable == "" {
		return false
	}
	f.keepDeclared(group, load.variable)
	text, set := c.Env[load.variable]
	hasValue := text == load.value && (set || !c.isGiven(load.variable))
	return hasValue == load.unless
}
