package parity

import (
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/mask"
)

// trivial are values that many projects use. Equal ones say nothing.
var trivial = []string{"password", "postgres", "changeme", "secret", "example", "redis", "admin", "root", "test"}

// minSecret is the length from which two equal values cannot be a coincidence.
const minSecret = 8

// IsSecret reports whether a variable or setting with this name has a secret value.
func IsSecret(name string) bool { return mask.IsSecret(name) }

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
	if mask.LooksSecret(fact.Value) {
		f.AddSecret(name, fact.Value)
		return Fact{Key: fact.Key, Source: fact.Source, Unread: "its value looks like a secret"}, true
	}
	var secrets []string
	fact.Value, secrets = mask.Variable(fact.Value)
	for _, secret := range secrets {
		f.AddSecret(name+" (password)", secret)
	}
	return fact, true
}

// LearnSecrets adds the values of the secrets to a mask. Secrets also hold names of databases and hosts, so the mask
// keeps those that are a part of a key or a source.
func (f *Facts) LearnSecrets(hide *mask.Set) {
	hide.Keep(f.Name)
	for _, fact := range f.Facts {
		hide.Keep(fact.Key, fact.Source)
	}
	hide.Learn(f.Hidden...)
	for name, value := range f.values {
		hide.Learn(value)
		hide.LearnVariable(name, value)
	}
}
