package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/test/apps"
	"github.com/paws360/pawskind/test/leftover"
	"github.com/paws360/pawskind/test/rights"
)

// sharedStack is the stack of all stages after apart.
type sharedStack struct {
	mu sync.Mutex
	// firstStart is the result of the command that has created it.
	firstStart *result
	// user is the last test that has got it, in this stage.
	user  *testing.T
	stage stage
	// replaced counts the stacks that tests have broken.
	replaced int
}

var shared sharedStack

// maxReplaced is the number of broken stacks after which all later tests fail at once.
const maxReplaced = 3

// prepare starts the stack if it does not exist, and otherwise waits until it is healthy. It replaces a stack that an
// earlier test has broken.
func (s *sharedStack) prepare(t *testing.T, next stage) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.firstStart == nil:
		s.firstStart = new(pawskind(t, "up", "--yes"))
	case s.firstStart.code != 0 || s.replaced == maxReplaced:
	case next.sideBySide() && s.stage == next: // other tests of the stage run already
	default:
		if problem := awaitRest(t); problem != "" {
			s.replace(t, problem)
		}
	}
	require.Less(t, s.replaced, maxReplaced, "earlier tests have broken too many stacks")
	require.Zero(t, s.firstStart.code, "the stack did not start:\n%s", s.firstStart.all())
	s.user, s.stage = t, next
}

// awaitRest waits until the stack is healthy and ready for a failover, without pods that still end. Otherwise it
// returns what is wrong.
func awaitRest(t *testing.T) (problem string) {
	t.Helper()
	words := []string{"health", "--wait", "--timeout", "2m"}
	if !clusterExists(t) {
		words = []string{"up", "--yes"}
	}
	if r := pawskind(t, words...); r.code != 0 {
		return r.all()
	}
	becomes(t, time.Minute, func() bool {
		problem, _ = tryKubectl(t, "-n", "paws360", "get", "pods", "-o",
			`jsonpath={range .items[?(@.metadata.deletionTimestamp)]}{.metadata.name} does not end. {end}`)
		if h, _ := report(t); !h.Failover.Ready {
			problem += "No failover would work: " + h.Failover.Message
		}
		return problem == ""
	})
	return problem
}

func (s *sharedStack) replace(t *testing.T, problem string) {
	t.Helper()
	t.Logf("%s has left the stack broken:\n%s", s.user.Name(), problem)
	if !s.user.Failed() {
		t.Fail() // the run must not pass
	}
	s.replaced++
	if s.replaced == maxReplaced {
		return
	}
	leftover.Remove(engineName, clusterName)
	require.NoError(t, datadir.Delete(t.Context(), &engine.Engine{Kind: engineName}, filepath.Join(home, ".local")))
	require.NoError(t, writeProject())
	s.firstStart = new(pawskind(t, "up", "--yes"))
}

// writeProject writes the files of the stack's project. Its API server keeps an audit log.
func writeProject() error {
	sample, err := apps.Config(checkout, frontendPort, backendPort)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(home, "audit.yaml"), []byte(rights.Policy), 0o644); err != nil {
		return err
	}
	config := fmt.Sprintf("name: %s\nauditPolicy: audit.yaml\nports: {postgres: %d, redis: %d}\n%s",
		clusterName, postgresPort, redisPort, sample)
	return os.WriteFile(filepath.Join(home, "pawskind.yaml"), []byte(config), 0o644)
}
