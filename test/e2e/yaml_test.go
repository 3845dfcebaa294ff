package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The operator runs a hand-written PawsEnvironment without any command of pawskind. The shared environment makes room
// for it: two do not fit on two cores.
func TestKubectlApply_MakesAnEnvironmentReady(t *testing.T) {
	in(t, ends)
	defer ok(t, "down", "--yes") // the next test starts the shared environment again
	image := kubectl(t, "-n", "paws360", "get", "deployment/frontend", "-o", "jsonpath={..containers[0].image}")
	kubectl(t, "-n", "paws360", "delete", "pawsenv", "paws360")

	sample, err := os.ReadFile(filepath.Join(checkout, "config/samples/with-app.yaml"))
	require.NoError(t, err)
	apply(t, strings.NewReplacer("registry.example/shop/api:1.0", image, "8080", "3000").Replace(string(sample)))
	ready := regexp.MustCompile(`NAME +READY +REASON +LEADER +REDIS .*\nshop +True +\w+ +patroni-\d +redis-\d `)
	var table string
	becomes(t, 5*time.Minute, func() bool {
		_, _ = tryKubectl(t, "-n", "shop", "wait", "pawsenv/shop", "--for=condition=Ready") // polling would slow the start
		table = kubectl(t, "-n", "shop", "get", "pawsenv")
		return ready.MatchString(table)
	})
	require.Regexp(t, ready, table, kubectl(t, "-n", "shop", "get", "pawsenv,pods", "-o", "wide"))
	t.Log("\n" + table)

	kubectl(t, "-n", "shop", "exec", "deployment/api", "--", "bash", "-c",
		`: "${PGUSER:?}" "${PGPASSWORD:?}" "${PGDATABASE:?}" </dev/tcp/$PGHOST/5432 </dev/tcp/db/5432`)
}
