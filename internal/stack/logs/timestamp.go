package logs

import (
	"strings"
	"time"
)

// ParseLine separates a line from the timestamp that the API adds.
func ParseLine(text string) Line {
	stamp, rest, _ := strings.Cut(text, " ")
	when, err := time.Parse(time.RFC3339Nano, stamp)
	if err != nil {
		return Line{Text: text}
	}
	return Line{Time: when, Text: rest}
}
