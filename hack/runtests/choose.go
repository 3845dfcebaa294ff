package main

import (
	"hash/crc32"
	"slices"
	"time"

	"github.com/paws360/pawskind/test/slice"
)

// longestWaiting returns the half of the slices with the oldest passes, and all others of the same days. The commit
// decides which comes first: CI cannot write the ledger, so it would otherwise always run the same slice.
func longestWaiting(rows []slice.Row, commit string) []slice.Row {
	if len(rows) == 0 {
		return nil
	}
	var dates []string
	for _, row := range rows {
		dates = append(dates, row.Date)
	}
	slices.Sort(dates)
	median := dates[(len(dates)-1)/2]
	oldest := slices.DeleteFunc(slices.Clone(rows), func(r slice.Row) bool { return r.Date > median })
	first := crc32.ChecksumIEEE([]byte(commit)) % uint32(len(oldest))
	return slices.Concat(oldest[first:], oldest[:first])
}

// estimate returns the time of a slice on a machine on which make test took spent.
func estimate(row, core slice.Row, spent time.Duration) time.Duration {
	slowness := max(1, spent.Minutes()/float64(max(core.Minutes, 1)))
	return time.Duration(slowness * float64(row.Minutes) * float64(time.Minute))
}
