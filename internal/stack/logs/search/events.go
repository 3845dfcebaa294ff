package search

import (
	"fmt"
	"slices"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// Events are those of an operator about one environment.
type Events struct {
	// Operator and Environment are namespaces.
	Operator, Environment string
}

// LogsQL returns an expression that selects the records. Earlier versions did not record the environment: their
// events count for each.
func (e Events) LogsQL() string {
	return fmt.Sprintf(`{namespace=%q} %q:in(%q,"")`, e.Operator, logs.EnvironmentKey, e.Environment)
}

// match reports whether a record is not from the operator, or one of the events.
func (e Events) match(entry logs.Entry) bool {
	if e.Operator == "" || entry.Namespace != e.Operator {
		return true
	}
	return entry.Event != "" && !slices.ContainsFunc(entry.Attributes, func(a logs.Attribute) bool {
		return a.Key == logs.EnvironmentKey && a.Value != e.Environment
	})
}
