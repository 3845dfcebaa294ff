package e2e

import (
	"fmt"
	"os"
	"testing"

	"github.com/paws360/pawskind/test/slice"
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
	// audits tests judge what the stages before have recorded. They run in each slice that has used the stack.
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
)

// in waits for the test's turn in a stage, and provides a healthy stack. It is the first call of each test, so any
// selection of tests runs, in any order of files. A slow test names its slice.
func in(t *testing.T, s stage, slices ...string) {
	t.Helper()
	if len(slices) > 0 {
		slice.Of(t, slices...)
	} else if s != audits {
		slice.Of(t, slice.Core)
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
	if s == audits && shared.firstStart == nil && os.Getenv(slice.Variable) != "" {
		t.Attr(slice.Elsewhere, "those that use the shared stack")
		t.SkipNow()
	}
	if s != apart {
		shared.prepare(t, s)
	}
	t.Attr(slice.Began, "now")
}

// measured keeps a time beside the machine's load. No test asserts a time; make bench compares them.
func measured(t *testing.T, what string, seconds float64) {
	t.Attr(slice.Measured, fmt.Sprintf("%s %.1f s", what, seconds))
}
