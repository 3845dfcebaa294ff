package health

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExcerpt(t *testing.T) {
	for name, c := range map[string]struct {
		text  string
		limit int
		want  string
	}{
		"short text stays":                   {"is starting", 20, "is starting"},
		"long text is cut":                   {"abcdefghij", 8, "abcde…"},
		"control characters become spaces":   {"a\nb\x1b[2J\x00", 20, "a b [2J "},
		"direction marks become spaces":      {"a\u202eb", 20, "a b"},
		"a character is never cut in halves": {"ääääää", 8, "ää…"},
		"invalid UTF-8 is replaced":          {"a\xffb", 20, "a\uFFFDb"},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, c.want, Excerpt(c.text, c.limit)) })
	}
	require.LessOrEqual(t, len(Excerpt(strings.Repeat("€", 50_000), MaxMessage)), MaxMessage)
}
