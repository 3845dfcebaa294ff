package expression

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The runner evaluates expressions without a budget of a workflow.
func TestText_HasLimitsOfItsOwn(t *testing.T) {
	env := &Env{Contexts: map[string]any{"a": strings.Repeat("x", 1<<20)}}
	_, err := env.Text(strings.Repeat("${{ a }}", 100))
	require.ErrorContains(t, err, "the expression exceeds the limit of 64 MiB")
	_, err = env.Text("${{ a" + strings.Repeat(" || a", 5000) + " }}")
	require.ErrorContains(t, err, "more than 21000 characters")
}
