package e2e

import (
	"sync"
	"testing"
	"time"
)

// stage says what a test does with the stack that the tests share. The stages run in this order.
type stage int

const (
	// apart tests run one at a time before the stack exists. They remove the clusters that they create.
	apart stage = iota
	// reads tests run side by side on the new stack, and change nothing.
	reads
	// adds tests run side by side. They create objects and data of their own, and disturb no member.
	adds
	// alone tests run one at a time. They restart members, inject faults, change settings, or need a quiet stack.
	alone
	// audits tests judge what the stages before have recorded. Only make test-leaks runs them.
	audits
	// ends tests run one at a time. They stop or delete the cluster.
	ends
)

func (s stage) sideBySide() bool { return s == reads || s == adds }

// turn is the place of a test in the run.
type turn struct {
	stage stage
	ended chan struct{}
}

var (
	// turns has all selected tests before the first one continues: Go starts them one after another.
	turns []turn
	// running limits how many tests run side by side. With more, members on two cores answer probes too late.
	running = make(chan struct{}, 3)
	// firstStart is the result of the command that has created the stack.
	firstStart *result
	// prepared is the last stage for which the stack was prepared. preparing guards it and firstStart.
	prepared  stage
	preparing sync.Mutex
)

// in waits for the test's turn in a stage, and provides a healthy stack. It is the first call of each test, so any
// selection of tests runs, in any order of files.
func in(t *testing.T, s stage) {
	t.Helper()
	if s == audits && !recording() {
		t.Skip("checks the whole run: use make test-leaks")
	}
	own, position := turn{s, make(chan struct{})}, len(turns)
	turns = append(turns, own)
	t.Cleanup(func() { close(own.ended) })
	t.Parallel()
	for i, other := range turns {
		if other.stage < s || other.stage == s && i < position && !s.sideBySide() {
			<-other.ended
		}
	}
	running <- struct{}{}
	t.Cleanup(func() { <-running })
	if s != apart {
		prepareStack(t, s)
	}
	began := time.Now()
	t.Cleanup(func() { t.Logf("took %.1fs without waiting for its turn", time.Since(began).Seconds()) })
}

// prepareStack starts the stack if it does not exist, and otherwise waits until it is healthy.
func prepareStack(t *testing.T, s stage) {
	t.Helper()
	preparing.Lock()
	defer preparing.Unlock()
	if firstStart == nil {
		firstStart = new(pawskind(t, "up", "--yes"))
	}
	switch {
	case firstStart.code != 0:
		t.Fatalf("the stack did not start:\n%s", firstStart.all())
	case s.sideBySide() && prepared == s: // other tests of the stage run already
	case !clusterExists(t):
		ok(t, "up", "--yes")
	default:
		healthy(t, 2*time.Minute)
		eventually(t, time.Minute, "the pods that earlier tests have replaced are gone", func() bool {
			return kubectl(t, "-n", "paws360", "get", "pods", "-o", "jsonpath={..metadata.deletionTimestamp}") == ""
		})
	}
	prepared = s
}

// slow leaves a test to make test-faults and make test-leaks: what it checks is rare, and takes long.
func slow(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow: use make test-faults")
	}
}

// slowest leaves a test to make test-faults: it takes minutes.
func slowest(t *testing.T) {
	t.Helper()
	if testing.Short() || recording() {
		t.Skip("slow: use make test-faults")
	}
}
