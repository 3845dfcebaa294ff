package release

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/leftover"
	"github.com/paws360/pawskind/test/slice"
)

// 'go install' fetches the last commit from the project's git address, for which the checkout stands in. The program
// knows its version, and starts a stack in an empty folder.
func TestGoInstall_StartsAStack(t *testing.T) {
	slice.Of(t, "release")
	leftover.Claim("docker", cluster)
	const module = "github.com/paws360/pawskind"
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	programs, project := t.TempDir(), t.TempDir()
	for name, value := range map[string]string{
		"GOBIN": programs, "GOPRIVATE": "github.com/paws360", "GIT_ALLOW_PROTOCOL": "file", "GIT_CONFIG_COUNT": "1",
		"GIT_CONFIG_KEY_0": "url.file://" + root + ".insteadOf", "GIT_CONFIG_VALUE_0": "https://" + module,
	} {
		t.Setenv(name, value)
	}
	commit := strings.TrimSpace(run(t, root, "git", "rev-parse", "HEAD"))
	run(t, project, "go", "install", module+"/cmd/pawskind@"+commit)

	program := filepath.Join(programs, "pawskind")
	require.Contains(t, run(t, project, program, "version"), commit[:12])
	t.Cleanup(func() { run(t, project, program, "reset", "--confirm", "yes-delete-all-data", "--name", cluster) })
	started := run(t, project, program, "up", "--yes", "--name", cluster, "--set", "ports=auto")
	require.Contains(t, started, "All services healthy (12/12 members)")
}
