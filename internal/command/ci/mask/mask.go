// Package mask replaces secrets in the output of a run by ***. It finds a value as it is,
// percent-encoded, JSON-quoted and base64-encoded at every alignment, even if it is split by a line
// end or over several writes.
package mask

import (
	"encoding/base64"
	"encoding/json"
	"strings"
	"sync"
)

const (
	// MinLength is the minimum length of a masked value. Masking shorter ones would hide large
	// parts of the log and reveal the values.
	MinLength = 4
	// minMultilineLength is the minimum length of values that are also found if a line end splits
	// them. Shorter ones would match by chance.
	minMultilineLength = 8
	stars              = "***"
)

// Set is the set of masked values. It is safe for concurrent use. Added values also apply to
// existing writers.
type Set struct {
	mu      sync.RWMutex
	matcher matcher
}

// New returns a set of the given values without those that are too short.
func New(values ...string) *Set {
	s := &Set{}
	for _, v := range values {
		s.Add(v)
	}
	return s
}

// Add adds a value, and each of its lines. It returns false if the value is too short.
func (s *Set) Add(value string) bool {
	value = strings.TrimRight(value, "\r\n")
	if len(value) < MinLength {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.addForms(value)
	for line := range strings.FieldsFuncSeq(value, isLineEnd) {
		if trimmed := strings.TrimSpace(line); line != value && len(trimmed) >= MinLength {
			s.addForms(trimmed)
		}
	}
	return true
}

// Text masks a complete text.
func (s *Set) Text(text string) string {
	w := Writer{set: s, pending: []byte(text)}
	return string(w.take(true))
}

// Contains reports whether the text contains a masked value.
func (s *Set) Contains(text string) bool { return s.Text(text) != text }

// addForms adds the encodings of a value to the matcher.
func (s *Set) addForms(value string) {
	if !strings.ContainsFunc(value, isLineEnd) {
		s.matcher.add(value)
	}
	// JSON encoders differ in whether they escape the characters of HTML.
	for _, escape := range []bool{true, false} {
		var quoted strings.Builder
		e := json.NewEncoder(&quoted)
		e.SetEscapeHTML(escape)
		_ = e.Encode(value) // every string has an encoding
		s.matcher.add(strings.TrimSuffix(quoted.String()[1:], "\"\n"))
	}
	// These base64 characters depend only on the value, with 0, 1 or 2 bytes before it in its group of three.
	for _, encoding := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		for before := range 3 {
			text := encoding.EncodeToString(append(make([]byte, before), value...))
			if from, to := (before*8+5)/6, (before+len(value))*8/6; to-from >= MinLength {
				s.matcher.add(text[from:to])
			}
		}
	}
}

func isLineEnd(r rune) bool { return r == '\r' || r == '\n' }
