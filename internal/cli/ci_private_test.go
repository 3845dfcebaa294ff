package cli

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The repository decides what git ignores.
func TestCI_ChecksOutNeitherPasswordsNorData(t *testing.T) {
	u := newUntrusted(t)
	u.write("repo/.local/.gitignore", "")
	u.job("steps: [{uses: actions/checkout@v4}, {run: ls}]")
	u.write("repo/.local/secrets.env", "A=MARKER\n")
	u.write("repo/data/shop/.pawskind", "")
	u.write("repo/data/shop/table", "MARKER\n")
	u.passes()
	require.NotContains(t, u.read("seen"), "MARKER")
}

func TestCI_KeepsTheCachesOfContainersFromJobsOnTheHost(t *testing.T) {
	u := newUntrusted(t)
	u.job("steps: [{uses: actions/checkout@v4}, {uses: actions/cache/save@v4, with: {path: README, key: k}}]")
	u.passes()
	require.DirExists(t, u.path("repo/.local/ci/actions-cache-containers"))
	require.NoDirExists(t, u.path("repo/.local/ci/actions-cache"))
}
