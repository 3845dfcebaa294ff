package app

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
)

// pattern is a regular expression with texts in lower case. Every match contains one of them, ignoring case. Most
// messages contain none, and finding that out is much faster than the expression.
type pattern struct {
	*regexp.Regexp
	texts []string
}

// patterns compiles the patterns of a rule.
func patterns(expressions ...string) []pattern {
	var list []pattern
	for _, e := range expressions {
		parsed, err := syntax.Parse(e, syntax.Perl)
		if err != nil {
			panic(err)
		}
		list = append(list, pattern{regexp.MustCompile(e), requiredTexts(parsed)})
	}
	return list
}

// find returns the positions of the first match and its groups, or nil. lower is the message in lower case.
func (p pattern) find(message, lower string) []int {
	if !p.canMatch(lower) {
		return nil
	}
	return p.FindStringSubmatchIndex(message)
}

// canMatch reports whether a message in lower case contains one of the texts.
func (p pattern) canMatch(lower string) bool {
	return slices.ContainsFunc(p.texts, func(text string) bool { return strings.Contains(lower, text) })
}

// requiredTexts returns texts of which every match contains at least one. The empty text is part of any message.
func requiredTexts(e *syntax.Regexp) []string {
	switch e.Op {
	case syntax.OpLiteral:
		return []string{strings.ToLower(string(e.Rune))}
	case syntax.OpCapture, syntax.OpPlus:
		return requiredTexts(e.Sub[0])
	case syntax.OpAlternate:
		var all []string
		for _, sub := range e.Sub {
			all = append(all, requiredTexts(sub)...)
		}
		return all
	case syntax.OpConcat:
		best := []string{""}
		for _, sub := range e.Sub {
			if texts := requiredTexts(sub); shortest(texts) > shortest(best) {
				best = texts
			}
		}
		return best
	}
	return []string{""}
}

func shortest(texts []string) int {
	length := len(texts[0])
	for _, text := range texts {
		length = min(length, len(text))
	}
	return length
}
