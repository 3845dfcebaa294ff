package app

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPatterns_KnowTextsOfEveryMatch(t *testing.T) {
	for expression, want := range map[string][]string{
		`Unknown database '(?P<name>[^']+)'`:        {"unknown database '"},
		`(?i)(?:EROFS|denied)[^\n]*'(?P<path>/.+)'`: {"erofs", "denied"},
		`no such (?:table|host)?`:                   {"no such "},
		`\w+`:                                       {""},
	} {
		require.Equal(t, want, patterns(expression)[0].texts, expression)
	}
	for _, rule := range logRules {
		for _, p := range rule.patterns {
			require.GreaterOrEqual(t, shortest(p.texts), 4, "%s has no longer text, so it is slow", p)
		}
	}
}
