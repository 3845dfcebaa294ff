package mask

import (
	"encoding/json"
	"regexp"
)

// jsonString matches a string in compact JSON, with the colon after it if it is a key.
var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*":?`)

// JSON returns a value as JSON, with the known values masked in its strings. Keys and numbers stay as they are.
func (s *Set) JSON(value any) (json.RawMessage, error) {
	content, err := json.Marshal(value)
	return jsonString.ReplaceAllFunc(content, func(quoted []byte) []byte {
		var text string
		if json.Unmarshal(quoted, &text) != nil { // a key
			return quoted
		}
		masked, _ := json.Marshal(s.Known(text)) // every string has an encoding
		return masked
	}), err
}
