package environment

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// A new Debian release brings other versions.
func TestImageVersions_AreThoseOfTrixie(t *testing.T) {
	for _, image := range []string{"packages", "etcd", "patroni"} {
		content, err := os.ReadFile("../../../../images/" + image + "/Dockerfile")
		require.NoError(t, err)
		require.Contains(t, string(content), "trixie", image)
	}
}
