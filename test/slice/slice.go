// Package slice assigns slow tests to the slices of test/ledger.tsv. hack/runtests runs them.
package slice

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

const (
	// Variable has the numbers of the slices that run, or a make target for all of its slices.
	Variable = "PAWSKIND_SLICE"
	// Core is the name of the tests of make test.
	Core = "core"
)

// Attributes of tests that hack/runtests reads.
const (
	// Chosen marks a test of the slice that runs, and Elsewhere one of another slice.
	Chosen    = "slice"
	Elsewhere = "other-slice"
	// Began marks the end of a wait that does not count as time of the test.
	Began = "began"
	// Measured has a measurement to keep.
	Measured = "measured"
)

var (
	readOnce = sync.OnceValues(Read)
	// assigned has the names that each test has passed to Of.
	assigned sync.Map
)

// Of skips the test unless a slice with one of the names runs. It fails the test if such a slice would never run it.
// A test with subtests in several slices names all of them. With go test -run, and no slice chosen, every test runs.
func Of(t testing.TB, names ...string) {
	t.Helper()
	ledger := mustRead(t)
	_, pkg, err := Locate()
	if err == nil {
		err = ledger.check(pkg, t.Name(), names)
	}
	if err != nil {
		t.Fatal(err)
	}
	assigned.Store(t.Name(), names)
	choice := os.Getenv(Variable)
	if choice == "" && flag.Lookup("test.run").Value.String() != "" {
		t.Attr(Chosen, names[0])
		return
	}
	for _, row := range ledger.Select(cmp.Or(choice, "0")) {
		if slices.Contains(names, row.Name) {
			t.Attr(Chosen, row.Name)
			return
		}
	}
	t.Attr(Elsewhere, strings.Join(names, ","))
	t.SkipNow()
}

// check returns an error unless the slices with these names run a test.
func (l Ledger) check(pkg, test string, names []string) error {
	if len(names) == 0 {
		return fmt.Errorf("%s belongs to no slice", test)
	}
	top, _, _ := strings.Cut(test, "/")
	ofParent, hasParent := assigned.Load(top)
	for _, name := range names {
		if !slices.ContainsFunc(l, func(r Row) bool { return r.Name == name && r.reaches(pkg, top) }) {
			return fmt.Errorf("%s has no slice %q that runs %s of %s", File, name, top, pkg)
		}
		if hasParent && !slices.Contains(ofParent.([]string), name) {
			return fmt.Errorf("slice %q does not reach %s: name it in %s, too", name, test, top)
		}
	}
	return nil
}

// Series returns the names of the slices PREFIX-1, PREFIX-2 and so on.
func Series(t testing.TB, prefix string) (names []string) {
	t.Helper()
	for _, row := range mustRead(t) {
		if row.Name == fmt.Sprint(prefix, "-", len(names)+1) {
			names = append(names, row.Name)
		}
	}
	return names
}

// Spread assigns one of a number of subtests to a slice of a series, which get equal shares. A new row in the ledger
// shortens all of them.
func Spread(t testing.TB, series []string, index, count int) {
	t.Helper()
	Of(t, series[index*len(series)/count])
}

func mustRead(t testing.TB) Ledger {
	t.Helper()
	ledger, err := readOnce()
	if err != nil {
		t.Fatal(err)
	}
	return ledger
}
