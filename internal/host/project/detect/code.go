package detect

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

// code is what the sources of an application say about its settings.
type code struct {
	// uses has one entry for each variable, in the order of the files.
	uses []use
	// words are the words of the sources that can be names of variables.
	words map[string]bool
	// local are the lines that name this machine.
	local []localLine
	// connections are the names of the connection strings that .NET asks for.
	connections []use
	// ignoresEnv are the places at which .NET builds settings that no variable overrides.
	ignoresEnv []place
	// loadsEnv is set if a library reads .env.
	loadsEnv bool
	// strictLoads are the calls that fail without .env.
	strictLoads []strictLoad
}

// extensions are those of the files with the code of each kind. The empty kind is a language without a recipe.
var extensions = map[string][]string{
	project.KindNode:       nodeExtensions,
	project.KindNextJS:     nodeExtensions,
	project.KindSpringBoot: {".java", ".kt"},
	project.KindPython:     {".py"},
	project.KindGo:         {".go"},
	project.KindPHP:        {".php", ".yaml"},
	project.KindRuby:       {".rb", ".yml"},
	project.KindDotNet:     {".cs"},
	"": {
		".js", ".mjs", ".cjs", ".ts", ".prisma", ".java", ".kt", ".py", ".go", ".php", ".rb", ".cs", ".rs", ".ex", ".exs",
	},
}

var nodeExtensions = []string{".js", ".mjs", ".cjs", ".ts", ".mts", ".jsx", ".tsx", ".prisma"}

var (
	// notServed matches files that a server does not run, relative to its folder: tests, scripts, the settings of tools,
	// and those of other environments.
	notServed = regexp.MustCompile(`[._-](test|spec|stories|d)\.\w+$|(^|/)(test_|conftest)|^[^/]*\.config\.\w+$|` +
		`(^|/)(scripts?|tasks|seeds?|seeders|migrations|alembic)/|(^|/)seeds?\.\w+$|^(config|[\w/]*settings)/(.*/)?` +
		`(test|testing|staging|deploy)\.\w+$|environments/development\.rb$|^[^/]*\.ya?ml$|` +
		`/database\.\w+\.yml$|/packages/debug\.yaml$|(^|/)build\.rs$`)
	word      = regexp.MustCompile(`\b[A-Z][A-Z0-9_]{2,}\b`)
	envLoader = regexp.MustCompile(`(?i:dotenv)|env_file|--env-file|loadEnvFile|@nestjs/config|spf13/viper|read_env\(|` +
		`from decouple|cleanenv\.ReadConfig`)
	connectionRead = regexp.MustCompile(`GetConnectionString\(\s*"([\w.-]+)"|\["ConnectionStrings:([\w.-]+)"\]`)
)

// sourceFiles returns the files of an application with these extensions, those next to its folder first. It leaves out
// nested folders with a list of dependencies of their own.
func (t *tree) sourceFiles(folder string, extensions ...string) []string {
	var nested []string
	for _, name := range t.names {
		if name != folder && isBelow(folder, name) && slices.ContainsFunc(t.folders[name], serve.IsManifest) {
			nested = append(nested, name)
		}
	}
	files := slices.DeleteFunc(t.below(folder, extensions...), func(file string) bool {
		return notServed.MatchString(strings.TrimPrefix(file, folder+"/")) ||
			slices.ContainsFunc(nested, func(other string) bool { return isBelow(other, file) })
	})
	return files[:min(len(files), maxFiles)]
}

// isBelow reports whether a path of the tree is a folder or below it.
func isBelow(folder, name string) bool {
	return folder == "." || name == folder || strings.HasPrefix(name, folder+"/")
}

// readCode searches the sources of a kind in some folders.
func (t *tree) readCode(kind string, folders []string) *code {
	c := &code{words: map[string]bool{}, loadsEnv: kind == project.KindNextJS}
	index := map[string]int{}
	for _, folder := range folders {
		start := parsePackage(t.read(path.Join(folder, "package.json"))).start()
		manifests := start + t.read(path.Join(folder, "composer.json"))
		c.loadsEnv = c.loadsEnv || t.has(folder, "artisan") || envLoader.MatchString(manifests)
		files := t.sourceFiles(folder, t.extensionsOf(kind, folder)...)
		for i := 0; i < len(files); i++ {
			content := t.read(files[i])
			if len(content) > maxSize {
				continue
			}
			c.addFile(files[i], served(files[i], content), index)
			for _, match := range includesAll.FindAllStringSubmatch(content, -1) {
				if other := path.Join(path.Dir(files[i]), match[1]+".py"); notServed.MatchString(other) &&
					!slices.Contains(files, other) {
					files = append(files, other)
				}
			}
		}
	}
	return c
}

// includesAll matches the line with which settings in Python take over those of another environment.
var includesAll = regexp.MustCompile(`(?m)^from \.(\w+) import \*`)

// extensionsOf returns those of the files with the code of an application.
func (t *tree) extensionsOf(kind, folder string) []string {
	switch {
	case kind == "" && t.has(folder, "Cargo.toml"):
		return []string{".rs"}
	case kind == "" && t.has(folder, "mix.exs"):
		return []string{".ex", ".exs"}
	}
	return extensions[kind]
}

// addFile adds what a file says. index has the position of each variable among the uses.
func (c *code) addFile(file, content string, index map[string]int) {
	for _, name := range word.FindAllString(content, -1) {
		c.words[name] = true
	}
	c.local = append(c.local, localLinesIn(file, content)...)
	lower := strings.ToLower(file + content)
	if !slices.ContainsFunc([]string{"env", "config", "settings", "connectionstring", "@value", "mapstructure"},
		func(text string) bool { return strings.Contains(lower, text) }) {
		return
	}
	c.loadsEnv = c.loadsEnv || envLoader.MatchString(content)
	c.strictLoads = append(c.strictLoads, strictLoadsIn(file, content)...)
	for _, u := range readsIn(file, content) {
		c.words[u.name] = true
		i, known := index[u.name]
		if !known {
			index[u.name], c.uses = len(c.uses), append(c.uses, u)
			continue
		}
		first := &c.uses[i]
		first.fallback = cmp.Or(first.fallback, u.fallback)
		if u.required && !first.required {
			first.required, first.place = true, u.place
		}
		first.optional = first.optional || u.optional
		first.required = first.required && !first.optional
	}
	if path.Ext(file) != ".cs" {
		return
	}
	if at := strings.Index(content, "new ConfigurationBuilder("); at >= 0 && !ownConfiguration.MatchString(content) {
		c.ignoresEnv = append(c.ignoresEnv, place{file, lineAt(content, at)})
	}
	for _, match := range connectionRead.FindAllStringSubmatchIndex(content, -1) {
		c.connections = append(c.connections, use{
			name: connectionPrefix + firstGroup(content, match), place: place{file, lineAt(content, match[0])}, required: true,
		})
	}
}

var (
	commentLine = regexp.MustCompile(`^\s*(//|#($|[^\[])|/\*|\*($|[\s/]))`)
	elixirDoc   = regexp.MustCompile(`(?s)@(module)?doc\s+(~[sS])?""".*?"""`)
)

// served empties the lines of a file that a server does not run: comments, and Rails' sections for development and
// tests.
func served(file, content string) string {
	if language(file) == ".exs" {
		content = elixirDoc.ReplaceAllStringFunc(content, func(doc string) string {
			return strings.Repeat("\n", strings.Count(doc, "\n"))
		})
	}
	lines, hasSections, skips := strings.Split(content, "\n"), path.Ext(file) == ".yml", false
	for i, line := range lines {
		trimmed := strings.TrimLeft(line, " \t")
		isComment := trimmed != "" && strings.ContainsAny(trimmed[:1], "/#*") && commentLine.MatchString(line)
		if hasSections && trimmed == line && strings.TrimSpace(line) != "" && !isComment {
			skips = strings.HasPrefix(line, "development:") || strings.HasPrefix(line, "test:")
		}
		if isComment || skips {
			lines[i] = ""
		}
	}
	return strings.Join(lines, "\n")
}
