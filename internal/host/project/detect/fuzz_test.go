package detect

import (
	"testing"

	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzSpringConfig(f *testing.F) {
	fuzztest.Add(f, "a:\n  b: &b [1, 2]\n  c: ${a.b:${X}}\n---\nd: *b\n", "a=${b:c}\n#---\n! d\nb: ${a}${PORT}\n")
	f.Fuzz(func(_ *testing.T, content string) {
		c := springConfig{tree: &tree{}, settings: map[string]setting{}}
		c.apply(append(parseYAML("a.yml", content), parseProperties("a.properties", content)...), nil)
		c.unset()
	})
}
