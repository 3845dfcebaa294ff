// Command runtests runs the tests for the Makefile, and keeps test/ledger.tsv. It starts in the root of the checkout.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/paws360/pawskind/test/slice"
)

const usage = `usage:
  runtests core NAME ARGUMENTS...  go test for one step of make test
  runtests target TARGET FLAGS...  go test for the slices of a make target
  runtests slice NUMBER            one slice
  runtests all                     the slices that have not passed on this commit
  runtests next SPENT LIMIT        a slice that has waited long, if it fits into LIMIT after make test took SPENT`

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	if err := run(ctx, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	ledger, err := slice.Read()
	if err != nil {
		return err
	}
	switch {
	case len(args) > 2 && args[0] == "core":
		return goTest(ctx, suite{name: "00-" + args[1], choice: "0", rows: ledger[:1], arguments: args[2:]})
	case len(args) > 1 && args[0] == "target":
		return runTarget(ctx, ledger, args[1], args[2:])
	case len(args) == 2 && args[0] == "slice":
		rows := ledger.Select(args[1])
		if len(rows) != 1 {
			return fmt.Errorf("choose a slice of %s: make test-slice SLICE=N, with N up to %d", slice.File, len(ledger)-1)
		}
		return runSlice(ctx, rows[0])
	case len(args) == 1 && args[0] == "all":
		return runAll(ctx, ledger)
	case len(args) == 3 && args[0] == "next":
		spent, errSpent := time.ParseDuration(args[1])
		limit, errLimit := time.ParseDuration(args[2])
		if err := errors.Join(errSpent, errLimit); err != nil {
			return err
		}
		return runNext(ctx, ledger, spent, limit)
	}
	return errors.New(usage)
}
