package yamltree

import (
	"bytes"
	"fmt"
	"regexp"
	"sort"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

var errorLine = regexp.MustCompile(`line (\d+):`)

// explain adds to a syntax error the line, if it has none, and the usual mistake that stands there.
func explain(content []byte, err error) error {
	if err == nil {
		return nil
	}
	lines, number := bytes.SplitAfter(content, []byte("\n")), 0
	if line := noBreakLine(lines, err); line > 0 {
		return noBreakError(line)
	}
	if match := errorLine.FindStringSubmatch(err.Error()); match != nil {
		number, _ = strconv.Atoi(match[1])
	} else {
		number = 1 + sort.Search(len(lines), func(last int) bool {
			early := yaml.Unmarshal(bytes.Join(lines[:last+1], nil), &yaml.Node{})
			return early != nil && early.Error() == err.Error()
		})
		err = fmt.Errorf("yaml: line %d: %s", number, strings.TrimPrefix(err.Error(), "yaml: "))
	}
	for _, line := range lines[min(max(number-1, 0), len(lines)):min(number+1, len(lines))] { // it can be one too low
		switch indented := bytes.TrimLeft(line, " "); {
		case bytes.HasPrefix(indented, []byte("```")):
			return fmt.Errorf("%w; remove the ``` of Markdown", err)
		case bytes.HasPrefix(indented, []byte("\t")):
			return fmt.Errorf("%w; indent with spaces, not with tabs", err)
		}
	}
	return err
}

const noBreakSpace = "\u00a0"

func noBreakError(line int) error {
	return fmt.Errorf("yaml: line %d: replace its no-break spaces (U+00A0) with ordinary spaces", line)
}

// noBreakLine returns the line whose no-break spaces cause a syntax error, or 0. The parser takes them for text, and
// fails at a later line.
func noBreakLine(lines [][]byte, err error) int {
	changesError := func(count int) bool {
		spaced := bytes.ReplaceAll(bytes.Join(lines[:count], nil), []byte(noBreakSpace), []byte(" "))
		other := yaml.Unmarshal(append(spaced, bytes.Join(lines[count:], nil)...), &yaml.Node{})
		return other == nil || other.Error() != err.Error()
	}
	if !changesError(len(lines)) {
		return 0
	}
	return sort.Search(len(lines), changesError)
}

// Texts without quotes in which a no-break space stands where YAML needs a space.
var (
	misreadKey   = regexp.MustCompile(`^\x{a0}|:\x{a0}|\x{a0}$`)
	misreadBlock = regexp.MustCompile(`^\x{a0}*(-|[\w.-]+:)\x{a0}`)
)

// misreadLine returns the first line of a valid document where a no-break space has become part of a key, or has turned
// a mapping or a list into a text. It returns 0 if there is none.
func misreadLine(node *yaml.Node) int {
	for i, inner := range node.Content {
		inMapping := node.Kind == yaml.MappingNode
		isKey := inMapping && i%2 == 0
		isBlock := node.Kind == yaml.DocumentNode || inMapping && !isKey && inner.Line > node.Content[i-1].Line
		isMisread := isKey && misreadKey.MatchString(inner.Value) || isBlock && misreadBlock.MatchString(inner.Value)
		if isMisread && inner.Style == 0 {
			return inner.Line
		}
		if line := misreadLine(inner); line > 0 {
			return line
		}
	}
	return 0
}
