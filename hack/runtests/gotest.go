package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/test/slice"
)

// results is the folder with the log and the times of each suite's last run.
const results = ".local/tests"

// suite is one call of go test.
type suite struct {
	// name is that of its files, and choice the value of slice.Variable, which selects rows.
	name, choice string
	rows         []slice.Row
	arguments    []string
}

// runTarget runs the tests of the chosen slice, or those of all slices of a make target.
func runTarget(ctx context.Context, ledger slice.Ledger, target string, flags []string) error {
	choice := cmp.Or(os.Getenv(slice.Variable), target)
	rows := ledger.Select(choice)
	if len(rows) == 0 || rows[0].Target != target {
		return fmt.Errorf("%s has no slice %s for make %s", slice.File, choice, target)
	}
	timeout := "-timeout=0" // RUNS can repeat tests for any time
	if choice != target {
		timeout = "-timeout=75m"
	}
	if slices.ContainsFunc(flags, func(flag string) bool { return strings.HasPrefix(flag, "-run") }) {
		arguments := []string{"-count=1", timeout} // the pattern alone selects, among all packages of the target
		for _, row := range rows {
			arguments = append(arguments, row.Packages()...)
		}
		options := slices.DeleteFunc(strings.Fields(rows[0].Arguments), func(word string) bool { return word[0] != '-' })
		return goTest(ctx, suite{target, "", rows, slices.Concat(options, arguments, flags)})
	}
	var failures error
	for _, s := range suitesOf(rows) {
		s.arguments = slices.Concat([]string{"-count=1", timeout}, s.arguments, flags)
		failures = errors.Join(failures, goTest(ctx, s))
	}
	return failures
}

// suitesOf joins neighbouring rows with the same arguments, so that their tests share a stack.
func suitesOf(rows []slice.Row) (suites []suite) {
	for i, row := range rows {
		if i == 0 || row.Arguments != rows[i-1].Arguments {
			suites = append(suites, suite{name: fileName(row), arguments: strings.Fields(row.Arguments)})
		}
		last := &suites[len(suites)-1]
		last.rows, last.choice = append(last.rows, row), strings.TrimSpace(fmt.Sprint(last.choice, " ", row.Number))
	}
	return suites
}

func fileName(row slice.Row) string { return fmt.Sprintf("%02d-%s", row.Number, row.Name) }

func timesFile(name string) string { return filepath.Join(results, name+".tsv") }

// goTest runs a suite and judges its events.
func goTest(ctx context.Context, s suite) error {
	if err := os.MkdirAll(results, 0o700); err != nil {
		return err
	}
	log, err := os.Create(filepath.Join(results, s.name+".log"))
	if err != nil {
		return err
	}
	defer func() { _ = log.Close() }()
	times, err := os.Create(timesFile(s.name))
	if err != nil {
		return err
	}
	defer func() { _ = times.Close() }()
	fmt.Printf("The output of the tests goes to %s, their times to %s.\n", log.Name(), times.Name())

	command := exec.CommandContext(ctx, "go", append([]string{"test", "-json", "-vet=off"}, s.arguments...)...)
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) }
	command.Env = append(os.Environ(), slice.Variable+"="+s.choice)
	command.Stderr = os.Stderr
	out, err := command.StdoutPipe()
	if err != nil {
		return err
	}
	if err := command.Start(); err != nil {
		return err
	}
	r := newReport(s.rows, os.Stdout, times)
	for events := json.NewDecoder(out); err == nil && events.More(); {
		var e event
		err = events.Decode(&e)
		fmt.Fprint(log, e.Output)
		if ctx.Err() == nil { // an interruption fails the running tests
			r.add(e)
		}
	}
	_, _ = io.Copy(log, out) // the rest, if it is not JSON
	if err := cmp.Or(r.verdict(), command.Wait(), err); err != nil || ctx.Err() != nil {
		return fmt.Errorf("%s: %w", s.name, cmp.Or(context.Cause(ctx), err))
	}
	return nil
}
