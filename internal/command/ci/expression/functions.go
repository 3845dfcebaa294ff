package expression

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// functions are the operators and functions that depend only on their arguments.
var functions = map[string]func(arguments []any) (any, error){
	"!":  func(a []any) (any, error) { return !Truthy(a[0]), nil },
	"==": func(a []any) (any, error) { return Equal(a[0], a[1]), nil },
	"!=": func(a []any) (any, error) { return !Equal(a[0], a[1]), nil },
	"<":  func(a []any) (any, error) { order, ok := compare(a[0], a[1]); return ok && order < 0, nil },
	"<=": func(a []any) (any, error) { order, ok := compare(a[0], a[1]); return ok && order <= 0, nil },
	">":  func(a []any) (any, error) { order, ok := compare(a[0], a[1]); return ok && order > 0, nil },
	">=": func(a []any) (any, error) { order, ok := compare(a[0], a[1]); return ok && order >= 0, nil },

	"contains": contains,
	"endswith": func(a []any) (any, error) { return inText(a, strings.HasSuffix), nil },
	"format":   func(a []any) (any, error) { return format(String(a[0]), a[1:]) },
	"fromjson": func(a []any) (value any, err error) {
		if err = json.Unmarshal([]byte(String(a[0])), &value); err != nil {
			err = fmt.Errorf("fromJSON: %w", err)
		}
		return value, err
	},
	"join": func(a []any) (any, error) {
		if _, is := a[0].(map[string]any); is {
			return "", nil
		} else if !isCollection(a[0]) {
			return String(a[0]), nil
		}
		separator := ","
		if len(a) > 1 && !isCollection(a[1]) {
			separator = String(a[1])
		}
		return strings.Join(List(a[0]), separator), nil
	},
	"startswith": func(a []any) (any, error) { return inText(a, strings.HasPrefix), nil },
	"tojson":     toJSON,
}

func contains(a []any) (any, error) {
	if !isCollection(a[0]) {
		return inText(a, strings.Contains), nil
	}
	_, isObject := a[0].(map[string]any)
	return !isObject && slices.ContainsFunc(elements(a[0]), func(one any) bool { return Equal(one, a[1]) }), nil
}

// inText applies a test to two texts without regard to their case.
func inText(a []any, test func(text, part string) bool) bool {
	return !isCollection(a[0]) && !isCollection(a[1]) &&
		test(upper(String(a[0])), upper(String(a[1])))
}

func toJSON(a []any) (any, error) {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	err := encoder.Encode(a[0])
	return strings.TrimSuffix(text.String(), "\n"), err
}

// placeholders matches {0} and the escaped braces in the first argument of format, and single braces.
var placeholders = regexp.MustCompile(`\{\{|\}\}|\{[0-9]+\}|[{}]`)

func format(text string, values []any) (result string, err error) {
	result = placeholders.ReplaceAllStringFunc(text, func(found string) string {
		switch found {
		case "{{", "}}":
			return found[:1]
		case "{", "}":
			err = fmt.Errorf("format: the text %q has a single brace", text)
			return ""
		}
		i, _ := strconv.Atoi(found[1 : len(found)-1])
		if i >= len(values) {
			err = errors.New("format: there is no value for " + found)
			return ""
		}
		return String(values[i])
	})
	return result, err
}
