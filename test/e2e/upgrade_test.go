package e2e

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// The data is taken to another major version and back.
func TestUpgrade_ToAnotherMajorVersion(t *testing.T) {
	in(t, alone, "major-version")
	_, err := database(t).Exec(t.Context(), "CREATE TABLE upgraded AS SELECT generate_series(1, 1000) AS n")
	require.NoError(t, err)
	require.NoError(t, cache(t).Set(t.Context(), "kept", "yes", 0).Err())
	ok(t, "upgrade", "postgres", "18", "--rehearse")

	// It is killed when the old data is deleted, and the new version starts.
	endAt(t, syscall.SIGKILL, "Checking the images", "upgrade", "postgres", "18", "--yes")
	refused := pawskind(t, "up", "--yes")
	require.Contains(t, refused.stderr, `Set spec.postgres.version to "17"`)
	require.Zero(t, command(t, home, nil, "sed", "-i", `s/version: "18"/version: "17"/`, "pawskind.yaml").code)
	ok(t, append(strings.Fields(advice(t, refused, "snapshot restore postgres-17[-0-9]+")), "--yes")...)

	for _, version := range []string{"18", "17"} {
		ok(t, "upgrade", "postgres", version, "--yes")
		var rows int
		var running string
		require.NoError(t, database(t).QueryRow(t.Context(),
			"SELECT count(*), current_setting('server_version') FROM upgraded").Scan(&rows, &running))
		require.Equal(t, 1000, rows)
		require.Regexp(t, "^"+version, running)
		value, err := cache(t).Get(t.Context(), "kept").Result()
		require.NoError(t, err)
		require.Equal(t, "yes", value)
	}
}
