package ci

import (
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/mask"
)

const (
	failureLength = 12   // lines of a failure further up
	longestLine   = 2000 // bytes
)

// failureLine matches the lines in which test runners and compilers start to report a failure.
var failureLine = regexp.MustCompile(
	`^\s*(--- FAIL|FAILED\b|not ok\b|panic:|fatal:|\[ERROR\]|##\[error\]|[✗✕●] |(?i:error)(\[\w+\])?:)`,
)

// Excerpt keeps the lines of a log that explain a failure: the last ones, and the start of the first failure if that
// is further up.
type Excerpt struct {
	// Last is how many of the last lines it keeps.
	Last int

	last, failure []string
	cut           bool // lines between failure and last are missing
}

// Add takes the next line of the log.
func (e *Excerpt) Add(line string) {
	if len(line) > longestLine {
		line = strings.ToValidUTF8(line[:longestLine], "") + mask.Ellipsis
	}
	e.last = append(e.last, strings.ToValidUTF8(line, "�"))
	if len(e.last) <= e.Last {
		return
	}
	line, e.last = e.last[0], e.last[1:]
	if len(e.failure) == 0 && !failureLine.MatchString(line) {
		return
	}
	if len(e.failure) < failureLength {
		e.failure = append(e.failure, line)
	} else {
		e.cut = true
	}
}

// Lines returns the excerpt. That of a success is only the end of the log: what looks like a failure in it is none.
func (e *Excerpt) Lines(failed bool) []string {
	if !failed {
		return e.last
	}
	if e.cut {
		return slices.Concat(e.failure, []string{"…"}, e.last)
	}
	return slices.Concat(e.failure, e.last)
}
