package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/paws360/pawskind/test/slice"
)

// maxMinutes is the longest time that a slice should take on 2 cores.
const maxMinutes = 20

// runSlice runs the make target of a slice. It notes a pass if the checkout had the files of its commit throughout.
func runSlice(ctx context.Context, row slice.Row) error {
	fmt.Printf("\n== %s, by make %s\n", row, row.Target)
	if row.Minutes > 0 {
		fmt.Printf("Its last pass took %d min.\n", row.Minutes)
	}
	commit, began := head(), time.Now()
	committed := unchangedSince(commit)
	if err := makeTarget(ctx, row); err != nil {
		if ctx.Err() == nil && committed && unchangedSince(row.Commit) { // so that make test-all runs it again
			row.Commit, row.Date = "", ""
			err = errors.Join(err, note(row))
		}
		return fmt.Errorf("%s: %w", row, cmp.Or(context.Cause(ctx), err))
	}
	row.Minutes = int(math.Ceil(time.Since(began).Minutes()))
	row.Commit, row.Date = commit, began.UTC().Format(time.DateOnly)
	fmt.Printf("Passed: %s, in %d min.\n", row, row.Minutes)
	if row.Number > 0 && row.Minutes > maxMinutes {
		fmt.Printf("That is more than %d min. Split the slice, unless this was its first run on the machine.\n", maxMinutes)
	}
	if !committed || !unchangedSince(commit) {
		fmt.Println("The pass is not noted in the ledger, because the checkout differs from its commit.")
		return nil
	}
	return note(row)
}

func makeTarget(ctx context.Context, row slice.Row) error {
	for _, earlier := range timesFiles(row) {
		if err := os.Remove(earlier); err != nil {
			return err
		}
	}
	command := exec.CommandContext(ctx, "make", "--no-print-directory", row.Target)
	// The empty variables could leave out tests.
	command.Env = append(os.Environ(), slice.Variable+"="+strconv.Itoa(row.Number), "MAKEFLAGS=", "FLAGS=", "ONLY=",
		"RUNS=", "SEEDS=")
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	command.Cancel = func() error { return syscall.Kill(-command.Process.Pid, syscall.SIGINT) }
	command.WaitDelay = 30 * time.Second
	if err := command.Run(); err != nil || hasResult(row, passed) {
		return err
	}
	return fmt.Errorf("make %s has run no test", row.Target)
}

func note(row slice.Row) error {
	ledger, err := slice.Read()
	if err != nil {
		return err
	}
	ledger[row.Number] = row
	return os.WriteFile(slice.File, []byte(ledger.Render()), 0o644)
}

// runAll runs the slices that have not passed on this commit. It continues after one that fails.
func runAll(ctx context.Context, ledger slice.Ledger) error {
	if !unchangedSince(head()) {
		return errors.New("the ledger notes passes only for a commit: commit your changes, or use make test-slice")
	}
	open := slices.DeleteFunc(slices.Clone(ledger), func(r slice.Row) bool { return unchangedSince(r.Commit) })
	var failures error
	for i, row := range open {
		minutes := 0
		for _, later := range open[i:] {
			minutes += cmp.Or(later.Minutes, maxMinutes)
		}
		fmt.Printf("\nSlices left: %d of %d, about %d min.\n", len(open)-i, len(ledger), minutes)
		failures = errors.Join(failures, runSlice(ctx, row))
		if ctx.Err() != nil {
			return fmt.Errorf("%w\nmake test-all continues with this slice", failures)
		}
	}
	if failures == nil {
		fmt.Printf("Every slice has passed. Commit %s.\n", slice.File)
	}
	return failures
}

// runNext runs one of the slices that have waited longest, if it ends within the limit.
func runNext(ctx context.Context, ledger slice.Ledger, spent, limit time.Duration) error {
	var measured []slice.Row
	for _, row := range ledger[1:] {
		if row.Minutes == 0 {
			fmt.Printf("Left out: %s has never passed, so its time is unknown. Run make test-slice SLICE=%d.\n", row, row.Number)
		} else {
			measured = append(measured, row)
		}
	}
	left := max(limit-spent, 0)
	for _, row := range longestWaiting(measured, head()) {
		needs := estimate(row, ledger[0], spent)
		if needs <= left {
			return runWithin(ctx, row, left)
		}
		fmt.Printf("Left out: %s would take %.0f min here, and %.0f are left.\n", row, needs.Minutes(), left.Minutes())
	}
	fmt.Println("No slice has run.")
	return nil
}

// runWithin ends a slice after a time. That is no failure, unless one of its tests has failed before.
func runWithin(ctx context.Context, row slice.Row, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	running, interrupt := context.WithCancelCause(context.WithoutCancel(ctx))
	var hadFailed atomic.Bool
	context.AfterFunc(ctx, func() {
		hadFailed.Store(hasResult(row, failed)) // before the interrupt, which fails the running tests
		interrupt(context.Cause(ctx))
	})
	err := runSlice(running, row)
	if errors.Is(err, context.DeadlineExceeded) && !hadFailed.Load() {
		fmt.Printf("Left out: %s did not end within the %.0f min that were left. It has not passed.\n", row, limit.Minutes())
		return nil
	}
	return err
}

func timesFiles(row slice.Row) []string {
	files, _ := filepath.Glob(timesFile(fmt.Sprintf("%02d-*", row.Number))) // the pattern is valid
	return files
}

// hasResult reports whether a test has ended with this result in the last run of a slice.
func hasResult(row slice.Row, result string) bool {
	return slices.ContainsFunc(timesFiles(row), func(file string) bool {
		times, err := os.ReadFile(file)
		return err == nil && strings.Contains(string(times), "\t"+result+"\t")
	})
}
