package secrets

import (
	"fmt"
	"strings"
)

const (
	// minLength is the minimum number of bytes.
	minLength = 16
	// minDistinct is the minimum number of different characters.
	minDistinct = 6
)

var wellKnown = []string{
	"password",
	"passwort",
	"changeme",
	"change-me",
	"secret",
	"letmein",
	"qwerty",
	"postgres",
	"redis",
	"12345678",
}

// weakness returns why a value is too weak for a secret, or an empty string. It never contains the
// value.
func weakness(value string) string {
	lower := strings.ToLower(value)
	seen := map[rune]bool{}
	for _, r := range value {
		if r < ' ' || r == 0x7f {
			return "has a control character"
		}
		seen[r] = true
	}
	rest := lower
	for _, word := range wellKnown {
		rest = strings.ReplaceAll(rest, word, "")
	}
	switch {
	case len(value) < minLength:
		return fmt.Sprintf("has %d characters and needs at least %d", len(value), minLength)
	case len(seen) < minDistinct:
		return fmt.Sprintf("has %d different characters and needs at least %d", len(seen), minDistinct)
	case len(rest) < minLength/2:
		return "contains a common password"
	}
	return ""
}
