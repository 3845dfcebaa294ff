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
		case bytes.Contains(line, []byte("\u00a0")):
			return fmt.Errorf("%w; replace its no-break spaces", err)
		}
	}
	return err
}
