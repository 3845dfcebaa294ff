package compose

import (
	"os"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/variables"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/yamltree"
)

// Steps for a volume, a server behind a proxy, a named file, and an image that a build uses.
const (
	volumeSteps = 20
	serverSteps = 100
	fileSteps   = 100
	buildSteps  = 500
)

// limited calls a reader of a Compose file with a budget.
func limited[T any](file string, read func(*budget.Budget) (T, error)) (T, error) {
	result, err := budget.Run(file, read)
	return result, budget.Explain(problem.ComposeInvalid, err)
}

// chargeInterpolation makes compose-go charge each value that it reads, also those of included and extended files.
func chargeInterpolation(b *budget.Budget) cli.ProjectOptionsFn {
	return cli.WithLoadOptions(func(o *loader.Options) {
		if o.Interpolate != nil { // the library first only looks for the files
			o.Interpolate.Substitute = func(text string, lookup template.Mapping) (string, error) {
				return variables.Substitute(b, text, lookup)
			}
		}
	})
}

// chargeEnvFiles charges the expansion of files that compose-go is about to read one after another. It has no hook for
// that, so they are read twice. Pipes are left out, because they can be read only once.
func chargeEnvFiles(b *budget.Budget, files []string, lookup variables.Lookup) {
	values := map[string]string{}
	for _, file := range files {
		if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
			continue
		}
		leave := b.In(project.Relative(file))
		content, _ := confined.ReadFile(project.Resolve(file)) // compose-go reports the errors of both
		_ = variables.Parse(b, string(content), values, lookup)
		leave()
	}
}

// dependencies returns the services that a service of a document starts after.
func dependencies(service *yaml.Node) (names []string) {
	for name := range yamltree.Pairs(yamltree.Get(service, "depends_on")) {
		names = append(names, name)
	}
	for _, key := range []string{"depends_on", "links", "volumes_from"} {
		for _, item := range yamltree.Items(yamltree.Get(service, key)) {
			name, _, _ := strings.Cut(yamltree.Text(item), ":")
			names = append(names, name)
		}
	}
	return names
}

// pathsPerStep is how many paths of dependencies compose-go follows in a step.
const pathsPerStep = 10

// chargePaths charges compose-go's search for cycles, which follows every path through the dependencies.
func chargePaths(b *budget.Budget, needs map[string]map[string]bool) {
	counted := map[string]int{}
	var paths func(service string) int
	paths = func(service string) int {
		if n, known := counted[service]; known {
			return n
		}
		defer b.Nest()()
		counted[service] = 0 // compose-go reports a cycle
		n := 1
		for other := range needs[service] {
			n += paths(other)
		}
		b.Steps(n / pathsPerStep)
		counted[service] = n
		return n
	}
	for service := range needs {
		paths(service)
	}
}
