package judge

import (
	"regexp"
	"slices"
	"strings"
)

var (
	complaint = regexp.MustCompile(`(?i)error|exception|fatal|panic|fail|refused|reset|read-?only|timed? ?out|` +
		`not stored|closed|terminat|broken pipe|(?-i:ECONN)|\bEOF\b|\blost\b`)
	// frame matches the lines of a stack trace, and the source code that some runtimes print with one.
	frame = regexp.MustCompile(`^(\s+\S|node:\S*:\d+$|(file:/)?/\S*:\d+$|Traceback \(|During handling of|` +
		`The above exception|\(Background on this error|Emitted 'error' event)`)
	variable = regexp.MustCompile(`(?i)[0-9a-f]*[0-9][0-9a-f]*`)
	colour   = regexp.MustCompile("\x1b\\[[0-9;]*m")
)

// complaints returns the first two errors of a log and its last one. Those that an app also logs without a fault are
// left out.
func complaints(log, usual []string) []string {
	shape := func(line string) string { return variable.ReplaceAllString(line, "0") }
	var distinct []string
	seen := map[string]bool{}
	for _, line := range usual {
		seen[shape(line)] = true
	}
	for _, line := range log {
		if plain := colour.ReplaceAllString(line, ""); !seen[shape(line)] && complaint.MatchString(plain) &&
			!frame.MatchString(plain) {
			seen[shape(line)], distinct = true, append(distinct, Shorten(plain))
		}
	}
	if len(distinct) > 3 {
		return slices.Delete(distinct, 2, len(distinct)-1)
	}
	return distinct
}

// Complaint returns the first error in a log, or nothing.
func Complaint(log []string) string { return append(complaints(log, nil), "")[0] }

// Shorten cuts the middle out of a long line: its end often has the cause.
func Shorten(line string) string {
	const head, tail = 70, 120
	runes := []rune(strings.Map(func(r rune) rune { return max(r, ' ') }, strings.TrimSpace(line)))
	if len(runes) <= head+tail+3 {
		return string(runes)
	}
	return string(runes[:head]) + " … " + string(runes[len(runes)-tail:])
}
