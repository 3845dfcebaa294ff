package parity

import (
	_ "embed"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/yamltree"
)

// Severity is how much a difference matters.
type Severity string

// Severities, from the worst.
const (
	Critical Severity = "critical" // affects durability, availability or correctness
	Warning  Severity = "warning"  // affects speed or reliability
	Info     Severity = "info"     // is worth knowing
)

// Rule says what one fact means.
type Rule struct {
	// Fact is a key. In the keys of apps, * stands for any text.
	Fact string
	// Default is the value of a setting that is not set. Nil means that it depends on the machine.
	Default *string
	// earlier are the defaults of earlier versions, the earliest first.
	earlier []earlier
	Group
}

// Group is what several facts have in common.
type Group struct {
	// Impact is what a difference leads to.
	Impact   string   `yaml:"impact"`
	Severity Severity `yaml:"severity"`
	Type     Type     `yaml:"type"`
	// Unit is the unit of numbers without one.
	Unit string `yaml:"unit"`
	// Zero is the value that 0 stands for.
	Zero string `yaml:"zero"`
	// Ours are the values that pawskind sets itself, by facts. They may differ from the target's defaults.
	Ours map[string]string `yaml:"ours"`
	// Topology marks facts of the cluster's shape, which have their own part of the score.
	Topology bool `yaml:"topology"`
	// Proportional facts may differ if those of all components differ by the same factor.
	Proportional bool `yaml:"proportional"`
	// Required differences cannot be accepted.
	Required bool `yaml:"required"`
	// Accepted is why a difference is fine for every project.
	Accepted string `yaml:"accepted"`
	// Fix is the path in the PawsEnvironment's spec that sets the value; empty if none does.
	Fix string `yaml:"fix"`
	// Remedy says what to do if Fix is empty.
	Remedy string `yaml:"remedy"`
	// Restart is set if a change restarts the servers, one after another.
	Restart bool `yaml:"restart"`
}

// Rules are all rules, the user's first.
type Rules struct {
	exact    map[string]Rule
	patterns []Rule
}

//go:embed rules.yaml
var builtIn []byte

// BuiltIn returns the rules that come with pawskind.
func BuiltIn() *Rules {
	r := &Rules{exact: map[string]Rule{}}
	err := errors.Join(r.add(builtIn), r.addEarlier(earlierDefaults))
	if err != nil {
		panic("rules of pawskind: " + err.Error()) // a test reads them
	}
	return r
}

// With returns the rules with those of a user's file, which win. The error names the line.
func (r *Rules) With(file []byte) (*Rules, error) {
	own := &Rules{exact: map[string]Rule{}}
	if err := own.add(file); err != nil {
		return nil, err
	}
	for key, rule := range r.exact {
		if _, replaced := own.exact[key]; !replaced {
			own.exact[key] = rule
		}
	}
	own.patterns = append(own.patterns, r.patterns...)
	return own, nil
}

func (r *Rules) add(file []byte) error {
	var groups []struct {
		Group `yaml:",inline"`
		Facts yaml.Node `yaml:"facts"`
	}
	if err := yamltree.Unmarshal(file, &groups); err != nil {
		return err
	}
	for _, g := range groups {
		if g.Facts.Kind != yaml.MappingNode {
			return fmt.Errorf("line %d: facts must be names with defaults", g.Facts.Line)
		}
		if err := g.check(); err != nil {
			return fmt.Errorf("line %d: %w", g.Facts.Line, err)
		}
		for i := 0; i+1 < len(g.Facts.Content); i += 2 {
			rule := Rule{Fact: g.Facts.Content[i].Value, Group: g.Group}
			if value := g.Facts.Content[i+1]; value.Tag != "!!null" {
				rule.Default = &value.Value
			}
			r.put(rule.withFix())
		}
	}
	return nil
}

func (g Group) check() error {
	types := []Type{"", Text, Words, Number, Boolean, Bytes, Duration, Version, Timezone, Collation}
	switch {
	case !slices.Contains([]Severity{Critical, Warning, Info}, g.Severity):
		return fmt.Errorf("severity is %q and must be critical, warning or info", g.Severity)
	case !slices.Contains(types, g.Type):
		return fmt.Errorf("there is no type %q", g.Type)
	case g.Impact == "":
		return errors.New("impact is missing")
	}
	return nil
}

// withFix adds the path of settings that the environment passes on by their names.
func (r Rule) withFix() Rule {
	if name, found := strings.CutPrefix(r.Fact, "postgres.setting."); found && r.Fix == "" {
		r.Fix = "postgres.parameters." + name
	}
	if r.Fix == "none" {
		r.Fix = ""
	}
	return r
}

func (r *Rules) put(rule Rule) {
	if strings.Contains(rule.Fact, "*") {
		r.patterns = append(r.patterns, rule)
		return
	}
	r.exact[rule.Fact] = rule
}

// Find returns the rule for a fact. A variable without an app has the rule of any app's.
func (r *Rules) Find(key string) (Rule, bool) {
	if name, shared := strings.CutPrefix(key, SharedVariable); shared {
		rule, found := r.Find("app.any.env." + name)
		rule.Fact = key
		return rule, found
	}
	if rule, found := r.exact[key]; found {
		return rule, true
	}
	for _, rule := range r.patterns {
		if matched, _ := path.Match(rule.Fact, key); matched { // keys have no slash, so * matches dots
			rule.Fact = key
			return rule, true
		}
	}
	return Rule{}, false
}

// Keys returns the facts with a rule of their own, sorted.
func (r *Rules) Keys() []string {
	var keys []string
	for key := range r.exact {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}

// Equal reports whether two values of a fact mean the same.
func (r *Rules) Equal(key, a, b string) bool {
	rule, _ := r.Find(key)
	return a == b || rule.equal(a, b)
}

// Known returns the facts that have a rule, which are those that are compared.
func (r *Rules) Known(facts []Fact) []Fact {
	return slices.DeleteFunc(slices.Clone(facts), func(f Fact) bool {
		_, found := r.Find(f.Key)
		return !found
	})
}

// part returns the part of the score that the fact belongs to.
func (r Rule) part() part {
	switch {
	case r.Topology:
		return topology
	case r.Type == Version:
		return versions
	}
	return configuration
}
