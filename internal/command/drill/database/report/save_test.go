package report

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/stack/drill"
)

func TestSave_ShowsNoSecret(t *testing.T) {
	const secret = `marker-<"&'>`
	r := judged(drill.Run{System: drill.Postgres, Errors: []string{"login with " + secret + " refused"}})
	hide := mask.New()
	hide.Learn(secret, drill.Postgres)
	files, err := Save(t.TempDir(), mask.Apply(hide, r))
	require.NoError(t, err)
	all := ""
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		all += string(content)
	}
	require.NotContains(t, all, "marker-")
	require.Contains(t, all, "login with *** refused")
	require.Contains(t, all, `"system": "postgres"`)
}
