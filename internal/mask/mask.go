// Package mask keeps secrets out of reports and logs, where they become ***.
//
// A Set finds the values that it knows: as they are, escaped or base64-encoded, also if a line end splits them. It
// finds other values by their place, such as the password of a URL. The writer of a report takes a Set, or a Masked
// value, which only Apply makes.
package mask

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"html"
	"slices"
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
	// Stars stands for a secret.
	Stars = "***"
	// Ellipsis marks the place where a text was cut. minBeginning is the length from which the beginning of a value is
	// masked before it.
	Ellipsis     = "…"
	minBeginning = 6
)

// Set is the set of masked values. It is safe for concurrent use. Added values also apply to
// existing writers.
type Set struct {
	mu      sync.RWMutex
	matcher matcher
	// patterns are those of the matcher.
	patterns map[string]bool
	// short are the secrets that Learn has left out for their length.
	short map[string]bool
	// names are those of Keep.
	names []string
	// base is the set that With was called on, or nil.
	base *Set
}

// New returns a set of the given values without those that are too short.
func New(values ...string) *Set {
	s := &Set{patterns: map[string]bool{}, short: map[string]bool{}}
	for _, v := range values {
		s.Add(v)
	}
	return s
}

// With returns a set that masks all that s masks, and the given values. Adding to it does not change s.
func (s *Set) With(values ...string) *Set {
	s.mu.RLock()
	defer s.mu.RUnlock()
	with := New(values...)
	with.base, with.names = s, slices.Clone(s.names)
	return with
}

// Add adds a value, however common it is, and each of its lines. It returns false if the value is too short.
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

// Text masks the known values in a complete text, and all that stands in the place of a secret.
func (s *Set) Text(text string) string {
	text = s.Known(text)
	return replace(text, find(text, true))
}

// Known masks only the known values.
func (s *Set) Known(text string) string {
	w := Writer{set: s, pending: []byte(text)}
	parts := bytes.Split(w.take(true), []byte(Ellipsis))
	for i, part := range parts[:len(parts)-1] {
		for at := range len(part) - minBeginning + 1 {
			if _, begins := s.longest(part[at:]); begins {
				parts[i] = append(part[:at:at], Stars...)
				break
			}
		}
	}
	return string(bytes.Join(parts, []byte(Ellipsis)))
}

// Contains reports whether the text contains a value that was added to this set. Those of its base do not count.
func (s *Set) Contains(text string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for rest := []byte(text); len(rest) > 0; rest = rest[1:] {
		if end, _ := s.matcher.longest(rest); end > 0 {
			return true
		}
	}
	return false
}

// longest is matcher.longest for the set and its base.
func (s *Set) longest(text []byte) (end int, undecided bool) {
	for ; s != nil; s = s.base {
		s.mu.RLock()
		e, more := s.matcher.longest(text)
		s.mu.RUnlock()
		end, undecided = max(end, e), undecided || more
	}
	return end, undecided
}

// addForms adds the encodings of a value to the matcher.
func (s *Set) addForms(value string) {
	if !strings.ContainsFunc(value, isLineEnd) {
		s.addPattern(value)
		s.addPattern(html.EscapeString(value))
		for _, quote := range []string{`'\''`, `''`} { // of a shell, and of SQL and YAML
			s.addPattern(strings.ReplaceAll(value, "'", quote))
		}
	}
	// JSON encoders differ in whether they escape the characters of HTML.
	for _, escape := range []bool{true, false} {
		var quoted strings.Builder
		e := json.NewEncoder(&quoted)
		e.SetEscapeHTML(escape)
		_ = e.Encode(value) // every string has an encoding
		s.addPattern(strings.TrimSuffix(quoted.String()[1:], "\"\n"))
	}
	// These base64 characters depend only on the value, with 0, 1 or 2 bytes before it in its group of three.
	for _, encoding := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		for before := range 3 {
			text := encoding.EncodeToString(append(make([]byte, before), value...))
			if from, to := (before*8+5)/6, (before+len(value))*8/6; to-from >= MinLength {
				s.addPattern(text[from:to])
			}
		}
	}
}

func (s *Set) addPattern(pattern string) {
	if !s.patterns[pattern] {
		s.patterns[pattern] = true
		s.matcher.add(pattern)
	}
}

func isLineEnd(r rune) bool { return r == '\r' || r == '\n' }
