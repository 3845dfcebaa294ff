package mask

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestJSON_MasksOnlyStrings(t *testing.T) {
	const secret = `a<":\b`
	masked, err := New(secret, "members", "12345678901").JSON(map[string]any{
		"members": []any{"with " + secret + `\`, 12345678901, "12345678901", `": members`, "set PASSWORD=VALUE"},
	})
	require.NoError(t, err)
	require.JSONEq(t, `{"members": ["with ***\\", 12345678901, "***", "\": ***", "set PASSWORD=VALUE"]}`, string(masked))
}
