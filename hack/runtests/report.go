package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/test/slice"
)

// event is one line of go test -json.
type event struct {
	Time                          time.Time
	Action, Package, Test, Output string
	Elapsed                       float64
	// Key and Value are those of an attribute.
	Key, Value string
}

// test is a test or a package that has not ended.
type test struct {
	output, measured []string
	// began is set if the test has waited for its turn.
	began time.Time
	// ended is the time of the result's line. Its event can be late: go test holds it back until a test reports again.
	ended             time.Time
	cpu               cpuTimes
	chosen, elsewhere bool
}

// report turns events into progress, a table of times, and a verdict.
type report struct {
	rows            []slice.Row
	progress, times io.Writer
	running         map[string]*test
	failed          []string
	// passed counts the tests. In a slice, it counts only those that belong to it.
	passed int
}

const (
	passed = "ok"
	failed = "FAIL"
	// notableSeconds is the time from which a test that has passed is shown.
	notableSeconds = 10
)

func newReport(rows []slice.Row, progress, times io.Writer) *report {
	fmt.Fprintln(times, "test\tresult\tseconds\tCPU busy %\tCPU stolen %\tload average\tmeasured")
	return &report{rows: rows, progress: progress, times: times, running: map[string]*test{}}
}

func (r *report) add(e event) {
	name := strings.TrimSpace(strings.TrimPrefix(e.Package, "github.com/paws360/pawskind/") + " " + e.Test)
	if r.running[name] == nil {
		r.running[name] = &test{}
	}
	t := r.running[name]
	switch e.Action {
	case "build-output":
		fmt.Fprint(r.progress, e.Output)
	case "start", "run", "cont":
		t.cpu = readCPU()
	case "output":
		if strings.HasPrefix(e.Output, "--- ") {
			t.ended = e.Time
		}
		if line := strings.TrimSpace(e.Output); !strings.HasPrefix(line, "=== ") && !strings.HasPrefix(line, "--- SKIP") {
			t.output = append(t.output, e.Output)
		}
	case "attr":
		t.setAttribute(e)
	case "pass", "fail", "skip":
		delete(r.running, name)
		r.end(name, t, e)
	}
}

func (t *test) setAttribute(e event) {
	switch e.Key {
	case slice.Chosen:
		t.chosen = true
	case slice.Elsewhere:
		t.elsewhere = true
	case slice.Began:
		t.began, t.cpu = e.Time, readCPU()
	case slice.Measured:
		t.measured = append(t.measured, e.Value)
	}
}

func (r *report) end(name string, t *test, e event) {
	result, detail := passed, ""
	switch {
	case e.Action == "fail":
		result, detail = failed, strings.Join(t.output, "")+r.outputOfUnfinished(name)
	case e.Action == "pass":
		if e.Test != "" && (t.chosen || r.rows[0].Number == 0) {
			r.passed++
		}
	case t.elsewhere || e.Test == "": // the latter is a package without tests
		return
	default:
		result, detail = r.judgeSkip(t)
	}
	if result == failed {
		r.failed = append(r.failed, name)
	}
	seconds, l := e.Elapsed, loadSince(t.cpu)
	if !t.began.IsZero() {
		seconds = cmp.Or(t.ended, e.Time).Sub(t.began).Seconds()
	}
	fmt.Fprintf(r.times, "%s\t%s\t%.1f\t%s\t%s\t%s\t%s\n", name, result, seconds, l.busy, l.stolen, l.average,
		strings.Join(t.measured, "; "))
	if result != passed || seconds >= notableSeconds || e.Test == "" {
		fmt.Fprintf(r.progress, "%-4s %5.0f s  load %5s  %s\n%s", result, seconds, l.average, name, detail)
	}
}

// judgeSkip fails a skip unless the ledger allows its reason, which is the last line of the test's output.
func (r *report) judgeSkip(t *test) (result, detail string) {
	reason := strings.Join(t.output[max(len(t.output)-1, 0):], "")
	if slices.ContainsFunc(r.rows, func(row slice.Row) bool { return row.Allows(reason) }) {
		return "skip", reason
	}
	return failed, reason + "    The test has skipped. Remove the cause, put a slow test into a slice, " +
		"or allow the reason in " + slice.File + ".\n"
}

// outputOfUnfinished returns the output of the tests of a package that has ended early, as after its timeout.
func (r *report) outputOfUnfinished(pkg string) (text string) {
	for _, name := range slices.Sorted(maps.Keys(r.running)) {
		if output := r.running[name].output; strings.HasPrefix(name, pkg+" ") && len(output) > 0 {
			text += "not finished: " + name + "\n" + strings.Join(output, "")
		}
	}
	return text
}

func (r *report) verdict() error {
	switch {
	case len(r.failed) > 0:
		return errors.New("failed:\n  " + strings.Join(r.failed, "\n  "))
	case r.passed == 0:
		return errors.New("no test has run")
	}
	return nil
}
