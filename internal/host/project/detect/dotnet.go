package detect

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// connectionPrefix begins the variables that override the connection strings of .NET.
const connectionPrefix = "ConnectionStrings__"

// developmentSettings is the file that dotnet run reads after appsettings.json.
const developmentSettings = "appsettings.Development.json"

var (
	projectReference = regexp.MustCompile(`<ProjectReference\s+Include="([^"]+)"`)
	// ownConfiguration matches code whose ConfigurationBuilder reads variables, or serves only the tools for migrations.
	ownConfiguration = regexp.MustCompile(`AddEnvironmentVariables|IDesignTimeDbContextFactory`)
	// jsonExtras matches a text, which stays, and the comments that .NET allows in JSON.
	jsonExtras   = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|//.*|(?s:/\*.*?\*/)`)
	variableForm = regexp.MustCompile(`^[\w.-]+$`)
)

// configurationNotes names the lines with which an application ignores the connection strings that it gets.
func configurationNotes(c *connector) (notes []project.Note) {
	for _, at := range c.Service.code.ignoresEnv {
		if slices.ContainsFunc(c.Service.code.connections, func(u use) bool { return u.place.File == at.File }) {
			notes = append(notes, project.Note{File: at.File, Line: at.Line, Text: c.Name + " ignores variables here, " +
				"so it keeps the address of appsettings.json. Add .AddEnvironmentVariables() before .Build()"})
		}
	}
	return notes
}

// referencedProjects returns the folders of the projects that a project file refers to, also indirectly.
func (t *tree) referencedProjects(file string) (folders []string) {
	files := []string{file}
	for i := 0; i < len(files); i++ {
		for _, match := range projectReference.FindAllStringSubmatch(t.read(files[i]), -1) {
			other := path.Join(path.Dir(files[i]), strings.ReplaceAll(match[1], `\`, "/"))
			if t.has(path.Dir(other), path.Base(other)) && !slices.Contains(files, other) {
				files, folders = append(files, other), append(folders, path.Dir(other))
			}
		}
	}
	return folders
}

// appSettings returns the settings that dotnet run reads in a folder, by the variables that override them.
func (t *tree) appSettings(folder string) map[string]value {
	values := map[string]value{}
	for _, name := range []string{"appsettings.json", developmentSettings} {
		if !slices.Contains(t.folders[folder], name) {
			continue
		}
		file := path.Join(folder, name)
		content := jsonExtras.ReplaceAllStringFunc(t.read(file), func(found string) string {
			if found[0] == '"' {
				return found
			}
			return strings.Repeat("\n", strings.Count(found, "\n"))
		})
		for _, d := range parseYAML(file, strings.ReplaceAll(content, "\t", " ")) {
			for key, s := range d.settings {
				if variable := strings.ReplaceAll(key, ".", "__"); variableForm.MatchString(variable) {
					values[variable] = value{
						text: s.value, place: s.place, loaded: true, property: true, private: !t.ignore.tracks(file),
					}
				}
			}
		}
	}
	return values
}
