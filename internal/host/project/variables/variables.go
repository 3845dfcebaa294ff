// Package variables expands the variables of .env and Compose files as compose-go does, within a budget.
package variables

import (
	"io"
	"regexp"
	"strings"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/sirupsen/logrus"

	"github.com/paws360/pawskind/internal/budget"
)

// Lookup returns the value of a variable.
type Lookup = func(name string) (string, bool)

// None is the Lookup without variables.
func None(string) (string, bool) { return "", false }

// Parse adds the variables of a .env file to values. A reference gets its value from lookup, or else from values.
func Parse(b *budget.Budget, text string, values map[string]string, lookup Lookup) error {
	Charge(b, text)
	// compose-go warns of each reference without a value, also in an example.
	defer logrus.SetOutput(logrus.StandardLogger().Out)
	logrus.SetOutput(io.Discard)
	// Only this function of compose-go fills a map that the lookup can see.
	return dotenv.ParseWithFormat(strings.NewReader(text), "the variables", values, func(name string) (string, bool) {
		value, found := lookup(name)
		if !found {
			value, found = values[name]
		}
		return b.Text(value), found
	}, dotenv.DotEnv)
}

// Substitute replaces the variables in a value of a Compose file.
func Substitute(b *budget.Budget, text string, lookup Lookup) (string, error) {
	Charge(b, text)
	return template.Substitute(text, func(name string) (string, bool) {
		value, found := lookup(name)
		return b.Text(value), found
	})
}

// bytesPerStep is how much text a regular expression searches in a step.
const bytesPerStep = 32

// withOperator matches a variable with a default or another operator. For each, compose-go searches the line again.
var withOperator = regexp.MustCompile(`\$\{\w+:?[-+?]`)

// Charge charges the search for the variables of a text.
func Charge(b *budget.Budget, text string) {
	for line := range strings.Lines(b.Text(text)) {
		b.Steps(1 + len(withOperator.FindAllStringIndex(line, budget.MaxSteps))*len(line)/bytesPerStep)
	}
}
