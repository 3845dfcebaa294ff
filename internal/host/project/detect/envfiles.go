package detect

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/project/variables"
)

// value is what a file of the project sets a variable to, for an application on the developer's machine.
type value struct {
	text  string
	place place
	// example is set for a file that the developer copies. private is set for one that git does not track: its values
	// stay out of pawskind.yaml.
	example, private bool
	// loaded is set if the application reads the file in its pod, too.
	loaded bool
	// property is set for a key of the framework's configuration, which the variable overrides.
	property bool
}

// Words in the names of files with variables, such as .env.local.example.
var (
	exampleWords = []string{"example", "sample", "template", "tpl", "dist", "default", "defaults"}
	devWords     = []string{"dev", "development", "envrc"}
	envWords     = slices.Concat(exampleWords, devWords, []string{"env", "local", "app"})
)

// envFile is a file with variables for development.
type envFile struct {
	name string
	// example is set if the developer copies it, and dev if libraries read it only in their mode for development.
	example, dev bool
}

// envFiles returns the files with variables in a folder. Of two values, that of the earlier file counts.
func (t *tree) envFiles(folder string) (files []envFile) {
	for _, name := range t.folders[folder] {
		words := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return strings.ContainsRune("._-", r) })
		has := func(list ...string) bool {
			return slices.ContainsFunc(words, func(word string) bool { return slices.Contains(list, word) })
		}
		if has("env", "envrc") && !slices.ContainsFunc(words, func(w string) bool { return !slices.Contains(envWords, w) }) {
			files = append(files, envFile{name: name, example: has(exampleWords...), dev: has(devWords...)})
		}
	}
	rank := func(f envFile) int {
		if f.example {
			return len(f.name)
		}
		return -len(f.name) // .env.local changes .env
	}
	slices.SortStableFunc(files, func(a, b envFile) int { return cmp.Compare(rank(a), rank(b)) })
	return files
}

var assignment = regexp.MustCompile(`(?m)^[ \t]*(?:export[ \t]+)?([A-Za-z_]\w*)[ \t]*=(.*)$`)

// readEnv returns the variables of a file, with their lines.
func (t *tree) readEnv(file string) map[string]value {
	content, parsed := t.read(file), map[string]string{}
	var err error
	t.limited(file, func(b *budget.Budget) { err = variables.Parse(b, content, parsed, variables.None) })
	values, lines := map[string]value{}, lineCounter{content: content}
	for _, match := range assignment.FindAllStringSubmatchIndex(content, -1) {
		name := group(content, match, 1)
		text, found := parsed[name]
		if !found && err != nil { // a file for a shell, or with prose in it
			text = strings.Trim(strings.TrimSpace(group(content, match, 2)), `"'`)
		}
		if strings.HasPrefix(text, "#") { // a comment in place of a value
			text = ""
		}
		values[name] = value{text: text, place: place{file, lines.at(match[0])}}
	}
	return values
}

// envValues returns the variables of the files in a folder. loads reports whether the application reads such a file.
func (t *tree) envValues(folder string, loads func(envFile) bool) map[string]value {
	values := map[string]value{}
	for _, file := range t.envFiles(folder) {
		name := path.Join(folder, file.name)
		for variable, v := range t.readEnv(name) {
			v.example, v.loaded, v.private = file.example, loads(file), !file.example && !t.ignore.tracks(name)
			// The value of the developer's own file is of no use if it neither reaches the pod nor may be copied.
			if first, found := values[variable]; !found || !first.loaded && (v.loaded || first.private && v.text != "") {
				values[variable] = v
			}
		}
	}
	return values
}

// ExampleOf returns the example file in a folder that sets a variable, with the value. The folder is relative to the
// root.
func (f Found) ExampleOf(folder, variable string) (file, text string) {
	for _, candidate := range f.tree.envFiles(folder) {
		name := path.Join(folder, candidate.name)
		if text := f.tree.readEnv(name)[variable].text; candidate.example && text != "" {
			return name, text
		}
	}
	return "", ""
}
