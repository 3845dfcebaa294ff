package saslprep

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The end-to-end test TestPasswords_ArePreparedAsInPostgreSQL compares such passwords with the server.
func TestPrepare(t *testing.T) {
	for password, want := range map[string]string{
		"pencil":          "pencil",
		"m²":              "m2",
		"wait…":           "wait...",
		"a\u00a0b":        "a b",
		"I\u00adX":        "IX",       // a soft hyphen
		"e\u0301":         "\u00e9",   // composed
		"m²\u0007":        "m²\u0007", // control characters are not allowed, so all of it stays
		"m²\U0001f511":    "m²\U0001f511",
		"\xff²":           "\xff²",
		"tab\tand\x7fdel": "tab\tand\x7fdel",
	} {
		require.Equal(t, want, Prepare(password), "%q", password)
	}
}
