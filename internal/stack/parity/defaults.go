package parity

import (
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/yamltree"
)

//go:embed defaults.yaml
var earlierDefaults []byte

// earlier is the default of a setting before a version. Without a value, the setting does not exist there.
type earlier struct {
	before string
	value  *string
}

// addEarlier adds the defaults of earlier versions to the rules.
func (r *Rules) addEarlier(file []byte) error {
	var document yaml.Node
	if err := yaml.Unmarshal(file, &document); err != nil {
		return err
	}
	for key, versions := range yamltree.Pairs(yamltree.Get(&document)) {
		rule := r.exact[key]
		for version, value := range yamltree.Pairs(versions) {
			e := earlier{before: version}
			if value.Tag != "!!null" {
				e.value = &value.Value
			}
			rule.earlier = append(rule.earlier, e)
		}
		r.exact[key] = rule
	}
	return nil
}

// state is what the sources of one side say about a fact.
type state int

const (
	// silent: no source says anything, and the settings were not all read.
	silent state = iota
	// unread: a source sets the fact, and its value cannot be read.
	unread
	// absent: the environment does not have it.
	absent
	// known: it has a value.
	known
)

// unset returns the value of a setting that a completely read server of this version does not set.
func (r Rule) unset(version string) (string, state) {
	if len(r.earlier) > 0 && version == "" {
		return "", silent // it depends on the version
	}
	for _, e := range r.earlier {
		if slices.Compare(versionParts(version), versionParts(e.before)) >= 0 {
			continue
		}
		if e.value == nil {
			return "", absent
		}
		return *e.value, known
	}
	switch {
	case r.Default != nil:
		return *r.Default, known
	case r.Proportional: // there is no limit
		return "", absent
	}
	return "", silent
}

// look returns a fact: as a source says it, or with the default of a setting that a completely read component does not
// set.
func (f *Facts) look(rule Rule) (Fact, state) {
	component := Component(rule.Fact)
	if fact, found := f.Get(rule.Fact); found {
		if fact.Unread == "" {
			fact.Unread = rule.unresolved(fact.Value)
		}
		if fact.Unread != "" {
			return fact, unread
		}
		return fact, known
	}
	switch {
	case slices.Contains(f.Absent, rule.Fact), slices.Contains(f.Absent, component) && !f.Describes(component):
		return Fact{}, absent
	case !slices.Contains(f.Complete, component):
		return Fact{}, silent
	}
	version, _ := f.Get(versionKey(component))
	value, s := rule.unset(version.Value)
	return Fact{Key: rule.Fact, Value: value, Source: fromDefault, Default: true}, s
}

// fromDefault is the source of values that no source names.
const fromDefault = "default"

// versionKey returns the fact with the version that decides about a component's defaults.
func versionKey(component string) string {
	if component == "sentinel" {
		return "redis.version"
	}
	return component + ".version"
}

// placeholder matches what another program replaces before a value is used: ${NAME}, $(NAME), {{ name }}, <%= name %>,
// #{NAME}# and __NAME__.
var placeholder = regexp.MustCompile(`\$\{[^}]*\}|\$\([^)]*\)|\{\{.*?\}\}|<%.*?%>|#\{\w+\}#|^__\w+__$`)

// unresolved returns why the text of a source is not the value that the environment uses, or "".
func (r Rule) unresolved(value string) string {
	switch {
	case strings.ContainsRune(value, utf8.RuneError):
		return "the file is not in UTF-8: save it in that encoding"
	case strings.Contains(value, "\u00a0") && r.Type.measures():
		return "it has a no-break space"
	case placeholder.MatchString(value):
		return "nothing in the project says what " + placeholder.FindString(value) + " stands for"
	case value == "" && !IsVariable(r.Fact) && r.Type.measures():
		return "it has no value"
	}
	return ""
}

// IsVariable reports whether a fact is a variable of an app.
func IsVariable(key string) bool {
	return strings.HasPrefix(key, SharedVariable) || strings.HasPrefix(key, "app.") && strings.Contains(key, ".env.")
}
