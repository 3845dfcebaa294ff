package main

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/test/slice"
)

func TestReport_DoesNotCountTheSetUpOfTheNextTest(t *testing.T) {
	var times strings.Builder
	r := newReport([]slice.Row{{}}, io.Discard, &times)
	for _, e := range []event{
		{Time: time.Unix(10, 0), Action: "attr", Key: slice.Began},
		{Time: time.Unix(12, 0), Action: "output", Output: "--- PASS: TestQuick (12.00s)\n"},
		{Time: time.Unix(99, 0), Action: "pass", Elapsed: 12},
	} {
		e.Test = "TestQuick"
		r.add(e)
	}
	require.Contains(t, times.String(), "TestQuick\tok\t2.0\t")
}
