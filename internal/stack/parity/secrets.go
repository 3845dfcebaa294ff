package parity

import (
	"slices"
	"strings"
)

// trivial are values that many projects use. Equal ones say nothing.
var trivial = []string{"password", "postgres", "changeme", "secret", "example", "redis", "admin", "root", "test"}

// minSecret is the length from which two equal values cannot be a coincidence.
const minSecret = 8

// compareSecrets finds secrets of the target that are used here, too. Such a credential opens the target from a
// developer's machine. Values are compared in memory and never shown.
func (c *comparison) compareSecrets() {
	for _, name := range c.here.Secrets {
		value := c.here.values[name]
		if len(value) < minSecret || slices.Contains(trivial, strings.ToLower(value)) {
			continue
		}
		for _, other := range c.target.Secrets {
			if IsSecret(other) && c.target.values[other] == value { // names of databases are often kept like secrets
				c.different = append(c.different, Finding{
					Fact: "secret." + name, Severity: Critical, part: security,
					Here:   Side{Value: "the same as " + other + " there"},
					Target: Side{Value: other},
					Impact: "A credential of the target is on this machine.",
					Remedy: "Replace it here: pawskind secrets rotate, or another value in the project's .env",
				})
				break
			}
		}
	}
}

// withoutSecrets removes secrets from a fact, and remembers them for the comparison. It returns false if its name is
// that of a secret.
func (f *Facts) withoutSecrets(fact Fact) (Fact, bool) {
	name := fact.Key[strings.LastIndexByte(fact.Key, '.')+1:]
	if shared, found := strings.CutPrefix(fact.Key, SharedVariable); found {
		name = shared
	} else if _, variable, found := strings.Cut(fact.Key, ".env."); found {
		name = variable
	}
	if IsSecret(name) {
		f.AddSecret(name, fact.Value)
		return fact, false
	}
	if looksSecret(fact.Value) {
		f.AddSecret(name, fact.Value)
		return Fact{Key: fact.Key, Source: fact.Source, Unread: "its value looks like a secret"}, true
	}
	var secrets []string
	fact.Value, secrets = hide(fact.Value)
	for _, secret := range secrets {
		f.AddSecret(name+" (password)", secret)
	}
	return fact, true
}

// hideKnown replaces the values of known secrets in a text, such as the reason why a line cannot be read.
func (f *Facts) hideKnown(text string) string {
	for _, value := range f.values {
		if len(value) >= minSecret && !slices.Contains(trivial, strings.ToLower(value)) {
			text = strings.ReplaceAll(text, value, hidden)
		}
	}
	return text
}
