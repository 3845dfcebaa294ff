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

func FuzzSettings(f *testing.F) {
	fuzztest.Add(f, "postgresql+asyncpg://a:b@localhost:5544/shop?sslmode=disable&a=b", "Host=localhost:1;Port=2;Pwd=a",
		"class A(BaseSettings):\n    a: int = 1\n", "A: z.string().default('a'),\nprocess.env.B || 'localhost:1'")
	f.Fuzz(func(_ *testing.T, content string) {
		network{toolStack}.lead(connectionPrefix+"Redis", content, []string{"postgres"})
		for _, file := range []string{"env.ts", "a.py", "a.yml"} {
			readsIn(file, served(file, content))
			localLinesIn(file, content)
		}
	})
}
