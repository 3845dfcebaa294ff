package health

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits for texts in the status, in bytes.
const (
	// MaxForeign is the limit for a text from a member or an app.
	MaxForeign = 200
	// MaxMessage is the limit for the message of a condition. The API server rejects a status with more than 32,768
	// characters in one.
	MaxMessage = 4096
	// MaxNote is the limit for the text of an event. The API server rejects more than 1,024 bytes.
	MaxNote = 1000
)

const ellipsis = "…"

// Excerpt returns at most limit bytes of text on one line: control characters become
// spaces, and a shortened text ends with an ellipsis.
func Excerpt(text string, limit int) string {
	text = strings.ToValidUTF8(text, "\uFFFD")
	text = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Cf, r) {
			return ' '
		}
		return r
	}, text)
	if len(text) <= limit {
		return text
	}
	end := limit - len(ellipsis)
	for end > 0 && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + ellipsis
}
