package expression

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Values are nil, bool, float64, string, []any and map[string]any.

// constants are the literals that are keywords.
var constants = map[string]any{
	"null": nil, "true": true, "false": false, "NaN": math.NaN(), "Infinity": math.Inf(1),
}

// filtered is the result of a.*; an index of it applies to each element.
type filtered []any

// Object converts a map for use in contexts.
func Object(texts map[string]string) map[string]any {
	values := make(map[string]any, len(texts))
	for name, text := range texts {
		values[name] = text
	}
	return values
}

// Map returns the values of a mapping as texts.
func Map(value any) map[string]string {
	texts := map[string]string{}
	values, _ := value.(map[string]any)
	for name, one := range values {
		texts[name] = String(one)
	}
	return texts
}

// List returns the elements of a list as texts.
func List(value any) (texts []string) {
	for _, one := range elements(value) {
		texts = append(texts, String(one))
	}
	return texts
}

// Truthy reports whether a value counts as true.
func Truthy(value any) bool {
	if n, is := value.(float64); is {
		return n != 0 && !math.IsNaN(n)
	}
	return value != nil && value != false && value != ""
}

// String formats a value as GitHub does in texts.
func String(value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case string:
		return v
	case float64:
		switch {
		case v == 0:
			return "0" // also for -0
		case math.IsInf(v, 0):
			return strings.TrimPrefix(fmt.Sprintf("%+vinity", v), "+")
		}
		return strconv.FormatFloat(v, 'G', 15, 64)
	case []any, filtered:
		return "Array"
	case map[string]any:
		return "Object"
	}
	return fmt.Sprint(value)
}

var digits = regexp.MustCompile(`^(?:[-+]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][-+]?[0-9]+)?|0x[0-9a-fA-F]+|0o[0-7]+)$`)

// Number converts a text as GitHub does for comparisons. It returns NaN for other texts.
func Number(text string) float64 {
	text = strings.TrimSpace(text)
	switch {
	case text == "":
		return 0
	case text == "Infinity" || text == "+Infinity":
		return math.Inf(1)
	case text == "-Infinity":
		return math.Inf(-1)
	case !digits.MatchString(text):
		return math.NaN()
	case strings.HasPrefix(text, "0x") || strings.HasPrefix(text, "0o"):
		if number, err := strconv.ParseInt(text, 0, 32); err == nil {
			return float64(number)
		}
		return math.NaN()
	}
	number, _ := strconv.ParseFloat(text, 64) // out of range: infinite
	return number
}

func number(value any) float64 {
	switch v := value.(type) {
	case nil:
		return 0
	case bool:
		if v {
			return 1
		}
		return 0
	case float64:
		return v
	case string:
		return Number(v)
	}
	return math.NaN()
}

// upper removes the difference between upper and lower case. Other than Unicode, .NET keeps ı and ſ apart from I and S.
func upper(text string) string {
	return strings.Map(func(r rune) rune {
		if r == 'ı' || r == 'ſ' {
			return r
		}
		return unicode.ToUpper(r)
	}, text)
}

// Equal compares two values as == does: it ignores case, and converts values of different types to numbers.
func Equal(left, right any) bool {
	order, comparable := compare(left, right)
	return comparable && order == 0
}

// compare returns the order of two values, and false if they have none.
func compare(left, right any) (order int, comparable bool) {
	a, aIsText := left.(string)
	b, bIsText := right.(string)
	switch {
	case aIsText && bIsText:
		return strings.Compare(upper(a), upper(b)), true
	case isCollection(left) && isCollection(right): // equal only to itself
		a, b := reflect.ValueOf(left), reflect.ValueOf(right)
		return 0, a.Type() == b.Type() && (a.Kind() == reflect.Map || a.Len() > 0) && a.Pointer() == b.Pointer()
	}
	x, y := number(left), number(right)
	return cmp.Compare(x, y), !math.IsNaN(x) && !math.IsNaN(y)
}

func isCollection(value any) bool {
	switch value.(type) {
	case []any, filtered, map[string]any:
		return true
	}
	return false
}

// property returns the value of a key. GitHub ignores its case, except in the context env.
func property(object map[string]any, key string, exact bool) (any, bool) {
	if value, has := object[key]; has || exact {
		return value, has
	}
	for _, name := range slices.Sorted(maps.Keys(object)) {
		if strings.EqualFold(name, key) {
			return object[name], true
		}
	}
	return nil, false
}

// at returns the element of a collection that a key selects.
func at(collection, key any, exact bool) (any, bool) {
	switch c := collection.(type) {
	case map[string]any:
		if isCollection(key) {
			return nil, false
		}
		return property(c, String(key), exact)
	case []any:
		if i := math.Floor(number(key)); i >= 0 && i < float64(len(c)) {
			return c[int(i)], true
		}
	}
	return nil, false
}

// elements returns the values of a collection. Those of an object are in the order of their keys.
func elements(value any) (list []any) {
	switch v := value.(type) {
	case []any:
		return v
	case filtered:
		return v
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			list = append(list, v[key])
		}
	}
	return list
}

// known reports whether a value contains no Later.
func known(value any) bool {
	return value != Later && !slices.ContainsFunc(elements(value), func(one any) bool { return !known(one) })
}
