package secrets

import (
	"testing"

	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzParse(f *testing.F) {
	fuzztest.Add(f, "# a\nA=b\nexport B='c d'\nC=\"e\\\"f\" # g\n")
	f.Fuzz(func(_ *testing.T, content string) {
		if _, err := parse([]byte(content)); err == nil {
			replace([]byte(content), map[string]string{"A": "new"})
		}
	})
}
