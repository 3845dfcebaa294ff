package yamltree

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// parse reads a text in which ~ stands for a no-break space.
func parse(text string) error {
	return Unmarshal([]byte(strings.ReplaceAll(text, "~", noBreakSpace)), &yaml.Node{})
}

func TestUnmarshal_NamesTheLineOfANoBreakSpace(t *testing.T) {
	for text, line := range map[string]int{
		"name:~shop\nprofile: fast\n":                     1,
		"name:~shop\n":                                    1,
		"# a~b\nweb:\n  image:~a\n\n\n  user: b\n":        3,
		"web:\n  image: a\n  user:~b\n":                   3,
		"web:~\n  image: a\n":                             1,
		"web:\n  image:~a\n":                              2,
		"web:\n  image~: a\n":                             2,
		"web:\n~~image: a\n":                              2,
		"web:\n  ports:\n    -~80\n":                      3,
		"web:\n  image: a\n  environment: {MODE:~test}\n": 3,
	} {
		require.ErrorContains(t, parse(text), fmt.Sprintf("line %d: replace its no-break spaces", line), text)
	}
}

func TestUnmarshal_KeepsNoBreakSpacesInTexts(t *testing.T) {
	require.NoError(t, parse("a: Note:~this\nb: |\n  c:~d\n'e~': [f:~g]\nh:\n  10~km # i:~j\n"))
	require.NotContains(t, parse("a: 10~km\nb: [\n").Error(), "no-break")
}
