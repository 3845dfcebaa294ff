package upgrade

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCheckNewest_RefusesOtherMinorVersions(t *testing.T) {
	require.NoError(t, checkNewest("17.6", ""))
	require.NoError(t, checkNewest("17.6", "17"))
	require.NoError(t, checkNewest("17.6", "17.6"))
	require.ErrorContains(t, checkNewest("17.6", "17.5"),
		"PostgreSQL 17.5 cannot be installed: the newest version is 17.6")
}

func TestVersion(t *testing.T) {
	for text, want := range map[string]string{
		"postgres (PostgreSQL) 17.6 (Debian 17.6-0+deb13u1)": "17.6", "postgres (PostgreSQL) 18beta3 (Debian)": "18beta3",
	} {
		require.Equal(t, want, version.FindString(text))
	}
}
