package collect

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// entry is a line with the offset of its first byte.
type entry struct {
	logs.Line
	offset int
}

// entries returns the lines in a piece of a log file of the container runtime, and the offset up to which they are
// complete. The runtime writes "TIME STREAM F TEXT". It splits long lines, and marks all parts but the last with P.
func entries(piece []byte, ended bool) (lines []entry, end int) {
	open := map[string]*entry{} // the unfinished line of each stream
	for length := 0; ; end += length + 1 {
		length = bytes.IndexByte(piece[end:], '\n')
		if length < 0 {
			break
		}
		fields := strings.SplitN(string(piece[end:end+length]), " ", 4)
		if len(fields) < 4 {
			continue
		}
		at, err := time.Parse(time.RFC3339Nano, fields[0])
		if err != nil {
			continue
		}
		stream, text := fields[1], fields[3]
		line := open[stream]
		if line == nil {
			line = &entry{logs.Line{Time: at, Stream: stream}, end}
		}
		line.Text += text
		if fields[2] == "P" && len(line.Text) < logs.MaxMessage {
			open[stream] = line
			continue
		}
		delete(open, stream)
		lines = append(lines, *line)
	}
	for _, line := range open {
		if ended { // the container ended in the middle of a line
			lines = append(lines, *line)
		} else {
			end = min(end, line.offset)
		}
	}
	slices.SortStableFunc(lines, func(a, b entry) int { return cmp.Compare(a.offset, b.offset) })
	return slices.DeleteFunc(lines, func(l entry) bool { return l.offset >= end }), end
}

// pendingFor is how long the newest message waits for more lines.
const pendingFor = time.Second

// records returns the messages in a piece of a log file, and how many bytes of it they take. The newest message is left
// for the next call while more of its lines may follow.
func records(piece []byte, ended bool, now time.Time) (found []logs.Record, taken int) {
	full := len(piece) == pieceSize
	list, end := entries(piece, ended)
	if end == 0 && full { // an unfinished line must not hold back the others for ever
		list, end = entries(piece, true)
	}
	lines := make([]logs.Line, len(list))
	for i := range list {
		lines[i] = list[i].Line
	}
	found, starts := logs.Messages(lines)
	if ended { // an entry without an end, of a runtime that was killed, never gets one
		return found, len(piece)
	}
	if len(found) == 0 || now.Sub(lines[len(lines)-1].Time) > pendingFor || len(found) == 1 && full {
		return found, end
	}
	cut := starts[len(starts)-1]
	if slices.ContainsFunc(lines[cut:], func(l logs.Line) bool { return l.Stream != lines[cut].Stream }) {
		found, _ = logs.Messages(lines[:cut]) // a line after the cut may continue an older message
		return found, list[cut].offset
	}
	return found[:len(found)-1], list[cut].offset
}
