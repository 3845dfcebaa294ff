package compose

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/yamltree"
)

// variable is the first use of a variable in the Compose files.
type variable struct {
	name     string
	required bool
	place    place
	// envFile is the file that its error message tells the user to pass with --env-file, or "".
	envFile string
}

// checkRequired returns an error that names all variables of the form ${NAME:?message} without a value.
func (l lines) checkRequired(env types.Mapping) error {
	var names []string
	var first place
	remedy := createRemedy(filepath.Join(l.folder, ".env"))
	for _, v := range l.unset(env, nil) {
		if !v.required {
			continue
		}
		if len(names) == 0 {
			first = v.place
		}
		if v.envFile != "" {
			remedy = fmt.Sprintf("Add the lines of %s to .env beside %s", v.envFile, v.place.file)
		}
		names = append(names, v.name)
	}
	if len(names) == 0 {
		return nil
	}
	return problem.New(problem.ComposeInvalid, "%s:%d: these variables need a value: %s",
		first.file, first.line, strings.Join(names, ", ")).Do("%s", remedy)
}

// unset returns the variables without value and default. Those of the services in skip do not count.
func (l lines) unset(env types.Mapping, skip []string) []variable {
	var found []variable
	for _, f := range l.files {
		var skipped []*yaml.Node
		for _, service := range skip {
			_, services := yamltree.Entry(yamltree.Content(f.root), "services")
			_, node := yamltree.Entry(services, service)
			skipped = append(skipped, node)
		}
		walk(f.root, skipped, func(scalar *yaml.Node) {
			for _, v := range variablesOf(scalar.Value) {
				known := slices.ContainsFunc(found, func(o variable) bool { return o.name == v.name })
				if _, set := env[v.name]; set || known {
					continue
				}
				v.place = place{f.name, scalar.Line}
				found = append(found, v)
			}
		})
	}
	return found
}

// withUnset adds the variables without a value to the problem with a Compose file. They are the usual reason for a port
// or an address that cannot be read.
func (l lines) withUnset(err error, env types.Mapping) error {
	var p *problem.Problem
	found := l.unset(env, nil)
	if len(found) == 0 || !errors.As(err, &p) || missingEnvFile.MatchString(err.Error()) {
		return err
	}
	var names []string
	for _, v := range found {
		names = append(names, fmt.Sprintf("%s (line %d)", v.name, v.place.line))
	}
	p.What += ". These variables have no value: " + strings.Join(names, ", ")
	return p.Do("%s", createRemedy(filepath.Join(l.folder, ".env")))
}

// withDefault matches a variable with a default, which can be empty, or with an alternative.
var withDefault = regexp.MustCompile(`\$\{([A-Za-z_][A-Za-z0-9_]*):?[-+]`)

var envFileOption = regexp.MustCompile(`--env-file[ =]([\w./-]*\w)`)

// variablesOf returns the variables of a value that have no default.
func variablesOf(text string) []variable {
	if !strings.Contains(text, "$") {
		return nil
	}
	var optional []string
	for _, match := range withDefault.FindAllStringSubmatch(text, -1) {
		optional = append(optional, match[1])
	}
	var list []variable
	envFile := lastMatch(envFileOption, text)
	all := template.ExtractVariables(map[string]any{"": text}, nil)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if !slices.Contains(optional, name) {
			list = append(list, variable{name: name, required: all[name].Required, envFile: envFile})
		}
	}
	return list
}

// walk calls visit for each scalar below the node. It does not follow aliases, since it visits their targets anyway.
func walk(node *yaml.Node, skip []*yaml.Node, visit func(*yaml.Node)) {
	if slices.Contains(skip, node) {
		return
	}
	if node.Kind == yaml.ScalarNode {
		visit(node)
	}
	for _, c := range node.Content {
		walk(c, skip, visit)
	}
}
