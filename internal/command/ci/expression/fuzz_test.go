package expression

import (
	"testing"

	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzText(f *testing.F) {
	fuzztest.Add(f,
		"a ${{ format('{0} {{ {1}', github.list[0].n, join(github.list.*.n, '}}')) }} b",
		"${{ !contains(fromJSON('[1, \"a\"]'), 0x1) && case(1.5e3 >= null, toJSON(github['list']), 'it''s') }}")
	env := &Env{Contexts: map[string]any{"github": map[string]any{"list": []any{map[string]any{"n": 1.0}, nil}}}}
	f.Fuzz(func(_ *testing.T, text string) {
		_, _ = env.Text(text)
		_, _ = env.Condition(text)
		_ = Check(text, []string{"github"})
	})
}
