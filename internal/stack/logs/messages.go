package logs

import (
	"regexp"
	"strings"
	"time"
)

// Line is a line of a container's log.
type Line struct {
	Time time.Time
	// Stream is stdout or stderr.
	Stream string
	Text   string
}

const (
	// indentedWithin and plainWithin limit the time between two lines of the same message.
	indentedWithin = time.Second
	plainWithin    = 50 * time.Millisecond
	// MaxMessage limits the bytes of a message. The next record continues a longer one.
	MaxMessage = 128 << 10
)

// Joiner finds out which lines continue a message, line by line.
type Joiner struct {
	streams map[string]*message
}

// message is the newest message of a stream.
type message struct {
	Record
	length int
	last   time.Time
}

// Add returns the fields of the next line, and whether it continues the message before it in the same stream.
func (j *Joiner) Add(line Line) (record Record, continued bool) {
	record = Parse(line.Text)
	record.Time = line.Time
	before := j.streams[line.Stream]
	if before != nil && before.continuedBy(record, line) {
		before.length += len(line.Text)
		before.last = line.Time
		return record, true
	}
	if j.streams == nil {
		j.streams = map[string]*message{}
	}
	j.streams[line.Stream] = &message{record, len(line.Text), line.Time}
	return record, false
}

// Messages joins the lines of multi-line messages, such as stack traces, and returns them as records. starts has, for
// each record, the index of its first line.
func Messages(lines []Line) (records []Record, starts []int) {
	var joiner Joiner
	last := map[string]int{} // the index of the newest record of each stream
	for i, line := range lines {
		record, continued := joiner.Add(line)
		if continued {
			records[last[line.Stream]].Message += "\n" + record.Message
			continue
		}
		last[line.Stream] = len(records)
		records, starts = append(records, record), append(starts, i)
	}
	return records, starts
}

// stack matches the lines of Java's stack traces that are not indented, and closing brackets.
var stack = regexp.MustCompile(`^(Caused by: |Suppressed: |\.\.\. \d+ more|[\])}]+[,;]?$)`)

func (m *message) continuedBy(record Record, line Line) bool {
	if record.headed || m.length+len(line.Text) > MaxMessage {
		return false
	}
	pause, text := line.Time.Sub(m.last), line.Text
	if text == "" || text[0] == ' ' || text[0] == '\t' || stack.MatchString(text) || details[firstWord(record.Message)] {
		return pause <= indentedWithin
	}
	return m.headed && pause <= plainWithin
}

func firstWord(text string) string {
	word, _, _ := strings.Cut(text, ":")
	return word
}
