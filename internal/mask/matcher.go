package mask

import "bytes"

// matcher finds patterns in a text. It has them by the bytes with which they can begin there.
type matcher [256][]string

func (m *matcher) add(pattern string) {
	first := []byte{'%', pattern[0]} // every pattern can be percent-encoded
	if pattern[0] == ' ' {
		first = append(first, '+')
	}
	for _, b := range first {
		m[b] = append(m[b], pattern)
	}
}

// longest returns the end of the longest pattern that matches at the beginning of the text, or 0.
// undecided means that more text could change the result.
func (m *matcher) longest(text []byte) (end int, undecided bool) {
	for _, p := range m[text[0]] {
		for _, read := range []reader{literal, percent} {
			e, more := match(text, p, read)
			undecided = undecided || more
			end = max(end, e)
		}
	}
	return end, undecided
}

// reader compares the beginning of a non-empty text with one byte of a pattern. n is the number of
// bytes that encode it, or 0 if it does not match. more means that the text ends too early to
// decide.
type reader func(text []byte, want byte) (n int, more bool)

func literal(text []byte, want byte) (int, bool) {
	if text[0] == want {
		return 1, false
	}
	return 0, false
}

// percent accepts a byte both percent-encoded and as it is, because encoders leave some characters
// unchanged.
func percent(text []byte, want byte) (int, bool) {
	switch {
	case text[0] == '%':
		const digits = "0123456789ABCDEF"
		encoded := []byte{'%', digits[want>>4], digits[want&15]}
		read := min(len(text), len(encoded))
		if !bytes.EqualFold(text[:read], encoded[:read]) {
			return 0, false
		}
		return read, read < len(encoded)
	case text[0] == '+' && want == ' ':
		return 1, false
	}
	return literal(text, want)
}

// match returns the end of the pattern if it matches at the beginning of the text. more means that
// the text ends too early to decide.
func match(text []byte, pattern string, read reader) (end int, more bool) {
	at := 0
	for i := range len(pattern) {
		if i > 0 && len(pattern) >= minMultilineLength {
			at += lineEnd(text[at:])
		}
		if at == len(text) {
			return 0, true
		}
		n, more := read(text[at:], pattern[i])
		if more || (text[at] == '\r' && at+1 == len(text) && i > 0) {
			return 0, true
		}
		if n == 0 {
			return 0, false
		}
		at += n
	}
	return at, false
}

// lineEnd returns the length of a line end at the beginning of the text, or 0.
func lineEnd(text []byte) int {
	switch {
	case len(text) > 0 && text[0] == '\n':
		return 1
	case len(text) > 1 && text[0] == '\r' && text[1] == '\n':
		return 2
	}
	return 0
}
