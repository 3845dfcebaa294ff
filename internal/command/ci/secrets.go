package ci

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// wholeContext matches definitions that use all secrets or compute the name of one:
// toJSON(secrets), secrets[name], secrets: inherit.
var wholeContext = regexp.MustCompile(`(?i)\bsecrets\b\s*(?:[^\s.\w]|:\s*inherit)`)

// SecretsFrom returns the secrets that the job gets: those that its definition names.
func (j Job) SecretsFrom(all map[string]string) map[string]string {
	given := maps.Clone(all)
	if wholeContext.MatchString(j.Definition) {
		return given
	}
	maps.DeleteFunc(given, func(name, _ string) bool {
		return !slices.ContainsFunc(j.Secrets, func(named string) bool { return strings.EqualFold(named, name) })
	})
	return given
}
