package logs

import (
	"bufio"
	"errors"
	"io"
	"regexp"
	"strings"
	"unicode"
)

// Lines and WindowSeconds limit how much of each member's log is scanned (addendum §5).
const (
	Lines         = 100
	WindowSeconds = 300
)

// Finding describes the errors in a member's log.
type Finding struct {
	Component string `json:"component"`
	Member    string `json:"member"`
	// Errors is the number of lines with level error or worse.
	Errors int `json:"errors"`
	// Last is the newest of them, shortened.
	Last string `json:"last"`
}

// maxLength is the maximum length of Finding.Last in characters.
const maxLength = 160

// expected matches PostgreSQL's normal answer to clients while it starts or stops. Source:
// PostgreSQL, "Appendix A. PostgreSQL Error Codes", 57P03.
var expected = regexp.MustCompile(
	`^the database system is (starting up|shutting down|in recovery mode|not yet accepting connections)`,
)

// Scan returns the number of error lines in a log and the last of them.
func Scan(log io.Reader) (count int, last string) {
	lines := bufio.NewScanner(log)
	lines.Buffer(make([]byte, 0, 64<<10), 1<<20)
	for lines.Scan() {
		record := Parse(lines.Text())
		if (record.Level == Error || record.Level == Fatal) && !expected.MatchString(record.Message) {
			count++
			last = record.Message
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		count++
		last = "a line is longer than 1 MiB: the rest of the log was not read"
	}
	last = Plain(last)
	if cut := []rune(last); len(cut) > maxLength {
		last = string(cut[:maxLength-1]) + "…"
	}
	return count, last
}

// escapes matches terminal control sequences, such as colours.
var escapes = regexp.MustCompile("\x1b(\\[[0-9;?]*[ -/]*[@-~]|\\][^\x07\x1b]*(\x07|\x1b\\\\)?|.)")

// Plain removes control characters and escape sequences from a line. Otherwise anybody who can
// write to an app's log could control the terminal of its reader.
func Plain(line string) string {
	if !strings.ContainsFunc(line, func(r rune) bool { return r != '\t' && unicode.IsControl(r) }) {
		return line
	}
	return strings.Map(func(r rune) rune {
		if r != '\t' && unicode.IsControl(r) {
			return -1
		}
		return r
	}, escapes.ReplaceAllString(line, ""))
}
