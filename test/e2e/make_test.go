package e2e

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// tryMake runs make in the checkout, for the tests' project.
func tryMake(t *testing.T, words ...string) result {
	t.Helper()
	environment := []string{"PAWSKIND_CONFIG=" + filepath.Join(home, "pawskind.yaml"), "MAKEFLAGS=", "FLAGS="}
	return command(t, checkout, environment, "make", append([]string{"--no-print-directory"}, words...)...)
}

// mustMake runs make, requires success, and returns the output.
func mustMake(t *testing.T, words ...string) string {
	t.Helper()
	r := tryMake(t, words...)
	require.Zero(t, r.code, "make %v:\n%s", words, r.all())
	return r.all()
}

// TC-030: the documented make targets work, and fail if pawskind does. TestTC024DataPersistence has those that stop and
// start the stack.
func TestTC030SingleCommands(t *testing.T) {
	in(t, alone, "workday")
	for target, shows := range map[string]string{
		"local-health": "HEALTHY", "local-status": "patroni-", "local-inspect-etcd": "etcd-1",
		"local-inspect-patroni": "patroni-1", "local-inspect-redis": "sentinel-1", "local-resources": "backend",
	} {
		require.Contains(t, mustMake(t, target), shows)
	}
	require.Contains(t, mustMake(t, "local-logs", "SERVICE=backend", "FLAGS=--tail=5"), "backend")
	mustMake(t, "local-restart", "SERVICE=frontend", "FLAGS=--yes")
	healthy(t, 2*time.Minute)
	r := tryMake(t, "local-restart", "SERVICE=nonsense", "FLAGS=--yes")
	require.NotZero(t, r.code)
	require.Contains(t, r.all(), "nonsense")

	project := repositoryOf(t, map[string]string{".github/workflows/ci.yml": `on: push
jobs:
  good: {runs-on: ubuntu-latest, steps: [{run: "true"}]}
  bad: {runs-on: ubuntu-latest, steps: [{run: "false"}]}
`})
	config := "PAWSKIND_CONFIG=" + filepath.Join(project, "pawskind.yaml")
	require.Contains(t, mustMake(t, "local-ci", config, "JOB=good"), "success: good")
	r = tryMake(t, "local-ci", config)
	require.NotZero(t, r.code)
	require.Contains(t, r.all(), "failure: bad")
}
