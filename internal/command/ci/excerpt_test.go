package ci

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExcerpt(t *testing.T) {
	passed := func(n int) (lines []string) {
		for i := range n {
			lines = append(lines, fmt.Sprintf("ok %d", i))
		}
		return lines
	}
	for name, c := range map[string]struct {
		log  []string
		want string
	}{
		"empty":                  {nil, ""},
		"short":                  {passed(2), "ok 0|ok 1"},
		"no failure":             {passed(100), "ok 97|ok 98|ok 99"},
		"failure at the end":     {append(passed(9), "--- FAIL: TestA", "no such file"), "ok 8|--- FAIL: TestA|no such file"},
		"failure just above":     {append([]string{"error: x", "y"}, passed(2)...), "error: x|y|ok 0|ok 1"},
		"failure further up":     {append([]string{"start", "--- FAIL: TestA"}, passed(20)...), further},
		"a name with an error":   {append([]string{"errors_test.go", "no error: fine"}, passed(20)...), "ok 17|ok 18|ok 19"},
		"a long line":            {[]string{strings.Repeat("x", 3000) + "€"}, strings.Repeat("x", 2000) + "…"},
		"compiler with a number": {append([]string{"error[E0308]: x"}, passed(3)...), "error[E0308]: x|ok 0|ok 1|ok 2"},
	} {
		t.Run(name, func(t *testing.T) {
			excerpt := Excerpt{Last: 3}
			for _, line := range c.log {
				excerpt.Add(line)
			}
			require.Equal(t, c.want, strings.Join(excerpt.Lines(true), "|"))
			require.LessOrEqual(t, len(excerpt.Lines(false)), 3)
		})
	}
}

const further = "--- FAIL: TestA|ok 0|ok 1|ok 2|ok 3|ok 4|ok 5|ok 6|ok 7|ok 8|ok 9|ok 10|…|ok 17|ok 18|ok 19"
