package parity

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Type says how the text of a fact is compared.
type Type string

// Types of facts.
const (
	Text     Type = "text"
	Words    Type = "words" // in any order
	Number   Type = "number"
	Boolean  Type = "boolean"
	Bytes    Type = "bytes"
	Duration Type = "duration"
	Version  Type = "version"
	Timezone Type = "timezone"
	// Collation is the name of an order, which PostgreSQL and the operating system write in different ways.
	Collation Type = "collation"
)

// measured matches a number with a unit. Kubernetes, PostgreSQL, Redis and Go write units in different ways.
var measured = regexp.MustCompile(`^([-+]?[0-9]*\.?[0-9]+(?:[eE][-+]?[0-9]+)?)\s*([a-zA-Zµ]*)$`)

// byteUnits are multiples of a byte. PostgreSQL's kB is 1024 bytes, and so is Redis' kb.
var byteUnits = map[string]float64{
	"": 1, "b": 1, "k": 1000, "kb": 1 << 10, "ki": 1 << 10, "kib": 1 << 10, "8kb": 8 << 10,
	"m": 1000 * 1000, "mb": 1 << 20, "mi": 1 << 20, "mib": 1 << 20,
	"g": 1000 * 1000 * 1000, "gb": 1 << 30, "gi": 1 << 30, "gib": 1 << 30, "t": 1e12, "tb": 1 << 40, "ti": 1 << 40,
}

// secondUnits are multiples of a second.
var secondUnits = map[string]float64{
	"us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1, "sec": 1, "m": 60, "min": 60, "h": 3600, "d": 86400,
}

// normal returns the value in a form that is equal for equal values. Text that does not fit the type stays as it is.
// unit is that of numbers without one.
func (t Type) normal(value, unit string) string {
	value = strings.Trim(strings.TrimSpace(value), `'"`)
	switch t {
	case Number:
		if n, err := strconv.ParseFloat(value, 64); err == nil {
			return decimal(n)
		}
		if n, ok := cores(value); ok {
			return decimal(n)
		}
	case Boolean:
		return boolean(value)
	case Bytes:
		if n, ok := scaled(value, unit, byteUnits); ok {
			return decimal(math.Round(n))
		}
	case Duration:
		if n, ok := scaled(value, unit, secondUnits); ok {
			return decimal(n)
		}
		if n, ok := goDuration(value); ok {
			return decimal(n)
		}
	case Words:
		words := strings.FieldsFunc(value, func(r rune) bool { return r == ',' || r == ' ' })
		slices.Sort(words)
		return strings.Join(slices.Compact(words), " ")
	case Collation:
		value = strings.ReplaceAll(strings.ToLower(value), "utf-8", "utf8")
		if slices.Contains([]string{"c", "posix", "c.utf8", "ucs_basic", "pg_c_utf8"}, value) {
			return "c" // all of them sort by code points
		}
	case Timezone:
		if slices.Contains([]string{"utc", "etc/utc", "gmt", "etc/gmt", "universal", "zulu"}, strings.ToLower(value)) {
			return "utc"
		}
	}
	return strings.ToLower(strings.ReplaceAll(value, ", ", ","))
}

// measures reports whether values have a number or a switch, so that an empty text is none.
func (t Type) measures() bool {
	return slices.Contains([]Type{Number, Boolean, Bytes, Duration, Version}, t)
}

func decimal(n float64) string { return strconv.FormatFloat(n, 'g', 12, 64) }

func boolean(value string) string {
	switch strings.ToLower(value) {
	case "on", "yes", "true", "1", "t", "y", "enabled":
		return "on"
	case "off", "no", "false", "0", "f", "n", "", "disabled":
		return "off"
	}
	return strings.ToLower(value)
}

// cores reads a quantity of CPU such as 500m.
func cores(value string) (float64, bool) {
	milli, found := strings.CutSuffix(value, "m")
	n, err := strconv.ParseFloat(milli, 64)
	return n / 1000, found && err == nil
}

// scaled reads a number with its unit. Negative numbers are switches such as -1 and have none.
func scaled(value, unit string, units map[string]float64) (float64, bool) {
	match := measured.FindStringSubmatch(value)
	if match == nil {
		return 0, false
	}
	n, err := strconv.ParseFloat(match[1], 64)
	if err != nil {
		return 0, false
	}
	if match[2] != "" {
		unit = match[2]
	}
	scale, known := units[strings.ToLower(unit)]
	switch {
	case n <= 0:
		return n, true
	case !known:
		return 0, false
	}
	return n * scale, true
}

var durationPart = regexp.MustCompile(`([0-9.]+)(us|µs|ms|s|m|h|d)`)

// goDuration reads several units, such as 1h30m.
func goDuration(value string) (seconds float64, ok bool) {
	rest := value
	for _, part := range durationPart.FindAllStringSubmatch(value, -1) {
		n, err := strconv.ParseFloat(part[1], 64)
		if err != nil {
			return 0, false
		}
		seconds += n * secondUnits[part[2]]
		rest = strings.Replace(rest, part[0], "", 1)
	}
	return seconds, rest == "" && value != ""
}

// magnitude returns the normalized value as a number.
func (t Type) magnitude(value, unit string) (float64, bool) {
	n, err := strconv.ParseFloat(t.normal(value, unit), 64)
	return n, err == nil
}

var versionNumbers = regexp.MustCompile(`[0-9]+`)

// versionParts returns the numbers of a version such as v3.5.16-rc1: at most three.
func versionParts(version string) []int {
	version, _, _ = strings.Cut(strings.TrimPrefix(version, "v"), "-")
	version, _, _ = strings.Cut(version, " ")
	var parts []int
	for _, digits := range versionNumbers.FindAllString(version, 3) {
		n, _ := strconv.Atoi(digits)
		parts = append(parts, n)
	}
	return parts
}

// distance is how far apart two versions are.
type distance int

const (
	sameVersion distance = iota
	otherPatch
	otherMinor
	otherMajor
)

// versionDistance compares versions. A part that one of them leaves open is equal. PostgreSQL has no middle number: its
// second number is the patch release. Before version 10 it belonged to the major version.
func versionDistance(component, a, b string) distance {
	x, y := versionParts(a), versionParts(b)
	for i := range min(len(x), len(y)) {
		if x[i] == y[i] {
			continue
		}
		switch {
		case i == 0, i == 1 && component == "postgres" && x[0] < 10:
			return otherMajor
		case i == 1 && component != "postgres":
			return otherMinor
		}
		return otherPatch
	}
	return sameVersion
}
