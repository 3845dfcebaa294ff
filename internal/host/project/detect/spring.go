package detect

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/yamltree"
)

// place is a line of a file of the repository.
type place struct {
	File string
	Line int
}

// setting is a property of Spring Boot's configuration.
type setting struct {
	value string
	place place
}

// springConfig are the properties that apply to the active profiles.
type springConfig struct {
	tree     *tree
	settings map[string]setting
	// env are the variables of the container. They override the files.
	env map[string]string
}

// document is a part of a configuration file. Some apply to one profile only.
type document struct {
	profiles []string
	settings map[string]setting
}

// readSpring reads application.yml and its relatives in a module, for a container with these variables.
func (t *tree) readSpring(module string, env map[string]string) springConfig {
	c := springConfig{tree: t, settings: map[string]setting{}, env: env}
	folder := path.Join(module, "src/main/resources")
	for _, at := range []string{folder, path.Join(folder, "config")} {
		c.apply(t.springDocuments(at, "application"), nil)
	}
	active := c.get("spring.profiles.active").value
	for _, profile := range strings.Split(active, ",") {
		profile = strings.TrimSpace(profile)
		if profile == "" {
			continue
		}
		for _, at := range []string{folder, path.Join(folder, "config")} {
			c.apply(t.springDocuments(at, "application"), []string{profile})
			c.apply(t.springDocuments(at, "application-"+profile), nil)
		}
	}
	return c
}

// apply adds the settings of the documents for one of the profiles, or of those for all.
func (c springConfig) apply(documents []document, profiles []string) {
	for _, d := range documents {
		matches := len(d.profiles) == 0 && profiles == nil ||
			slices.ContainsFunc(profiles, func(p string) bool { return slices.Contains(d.profiles, p) })
		if !matches {
			continue
		}
		for key, value := range d.settings {
			c.settings[key] = value
		}
	}
}

// springDocuments reads the properties and YAML file of this name.
func (t *tree) springDocuments(folder, name string) []document {
	var documents []document
	for _, extension := range []string{".yml", ".yaml", ".properties"} {
		if !slices.Contains(t.folders[folder], name+extension) {
			continue
		}
		file := path.Join(folder, name+extension)
		if extension == ".properties" {
			documents = append(documents, parseProperties(file, t.read(file))...)
		} else {
			documents = append(documents, parseYAML(file, t.read(file))...)
		}
	}
	for i := range documents {
		for _, key := range []string{"spring.config.activate.on-profile", "spring.profiles"} {
			if value := documents[i].settings[key].value; value != "" {
				documents[i].profiles = strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune(", |", r) })
			}
		}
	}
	return documents
}

func parseYAML(file, content string) []document {
	var documents []document
	decoder := yaml.NewDecoder(strings.NewReader(content))
	for {
		var node yaml.Node
		if decoder.Decode(&node) != nil || yamltree.Check(&node) != nil {
			return documents // the end, or the rest cannot be read
		}
		d := document{settings: map[string]setting{}}
		flatten(file, "", &node, d.settings)
		documents = append(documents, d)
	}
}

// flatten adds the scalars below a node under their dotted keys.
func flatten(file, prefix string, node *yaml.Node, settings map[string]setting) {
	switch node.Kind {
	case yaml.DocumentNode:
		for _, c := range node.Content {
			flatten(file, prefix, c, settings)
		}
	case yaml.AliasNode:
		flatten(file, prefix, node.Alias, settings)
	case yaml.MappingNode:
		for i := 0; i+1 < len(node.Content); i += 2 {
			key := node.Content[i].Value
			if prefix != "" {
				key = prefix + "." + key
			}
			flatten(file, key, node.Content[i+1], settings)
		}
	case yaml.SequenceNode:
		var values []string
		for _, c := range node.Content {
			if c.Kind == yaml.ScalarNode {
				values = append(values, c.Value)
			}
		}
		settings[prefix] = setting{strings.Join(values, ","), place{file, node.Line}}
	case yaml.ScalarNode:
		settings[prefix] = setting{node.Value, place{file, node.Line}}
	}
}

func parseProperties(file, content string) []document {
	documents := []document{{settings: map[string]setting{}}}
	for i, line := range strings.Split(content, "\n") {
		line = strings.TrimSpace(line)
		if line == "#---" || line == "!---" {
			documents = append(documents, document{settings: map[string]setting{}})
			continue
		}
		if line == "" || strings.ContainsRune("#!", rune(line[0])) {
			continue
		}
		if at := strings.IndexAny(line, "=:"); at > 0 {
			documents[len(documents)-1].settings[strings.TrimSpace(line[:at])] =
				setting{strings.TrimSpace(line[at+1:]), place{file, i + 1}}
		}
	}
	return documents
}

// variableName returns the environment variable that overrides a property.
func variableName(key string) string {
	return strings.ToUpper(strings.ReplaceAll(strings.ReplaceAll(key, "-", ""), ".", "_"))
}

// get returns a property with its placeholders replaced.
func (c springConfig) get(key string) setting {
	if value, set := c.env[variableName(key)]; set {
		return setting{value: value}
	}
	s := c.settings[key]
	s.value, _ = c.expanded(s)
	return s
}

var placeholder = regexp.MustCompile(`\$\{([^{}:]+)(?::((?:[^{}]|\$\{[^{}]*\})*))?\}`)

// expanded replaces ${name:default} and returns the variables that have neither value nor default.
func (c springConfig) expanded(s setting) (text string, missing []string) {
	c.tree.limited(s.place.File, func(b *budget.Budget) { text, missing = c.expand(b, s.value, 0) })
	return text, missing
}

func (c springConfig) expand(b *budget.Budget, text string, depth int) (string, []string) {
	if depth > 5 || !strings.Contains(text, "${") {
		return text, nil
	}
	var missing []string
	text = b.Replace(placeholder, text, func(whole string) string {
		match := placeholder.FindStringSubmatch(whole)
		name, value := match[1], match[2]
		if v, set := c.env[name]; set {
			return v
		}
		if v, set := c.env[variableName(name)]; set {
			return v
		}
		if s, set := c.settings[name]; set {
			value = s.value
		} else if !strings.Contains(whole, ":") {
			missing = append(missing, name)
			return ""
		}
		v, more := c.expand(b, value, depth+1)
		missing = append(missing, more...)
		return v
	})
	return text, missing
}

// unset returns the environment variables that the configuration needs and nothing sets.
func (c springConfig) unset() []use {
	var uses []use
	for _, key := range sortedKeys(c.settings) {
		if _, overridden := c.env[variableName(key)]; overridden {
			continue
		}
		_, missing := c.expanded(c.settings[key])
		for _, name := range missing {
			if environmentName.MatchString(name) {
				uses = append(uses, use{name: name, place: c.settings[key].place, required: true})
			}
		}
	}
	return uses
}
