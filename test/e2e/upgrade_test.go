package e2e

import (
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
