package yamltree

import (
	"fmt"

	"go.yaml.in/yaml/v3"
)

// Limits of a document, with its aliases expanded.
const (
	maxBytes = 16 << 20
	maxDepth = 200
	// maxAliased is how many values all aliases together may stand for.
	maxAliased = 100_000
)

// Unmarshal is yaml.Unmarshal for a file of a user. It refuses one beyond the limits, and one whose structure a
// no-break space changes.
func Unmarshal(content []byte, into any) error {
	var document yaml.Node
	if err := CheckSize(content); err != nil {
		return err
	}
	if err := yaml.Unmarshal(content, &document); err != nil || document.Kind == 0 {
		return explain(content, err)
	}
	if err := Check(&document); err != nil {
		return err
	}
	if line := misreadLine(&document); line > 0 {
		return noBreakError(line)
	}
	if node, isNode := into.(*yaml.Node); isNode {
		*node = document
		return nil
	}
	return document.Decode(into)
}

// CheckSize returns an error if a text is too long for YAML.
func CheckSize(content []byte) error {
	if len(content) > maxBytes {
		return fmt.Errorf("it has more than %d MiB", maxBytes>>20)
	}
	return nil
}

// Check returns an error if a parsed document is beyond the limits, or has an anchor that contains itself.
// It visits at most maxAliased nodes more than the file has.
func Check(document *yaml.Node) error {
	aliased, aliasedBytes := 0, 0
	var visit func(node *yaml.Node, depth int, inAlias bool) error
	visit = func(node *yaml.Node, depth int, inAlias bool) error {
		line := node.Line
		if inAlias {
			aliased++
			aliasedBytes += len(node.Value)
		}
		switch {
		case depth > maxDepth && inAlias:
			return fmt.Errorf("line %d: an anchor contains itself, or is nested more than %d deep", line, maxDepth)
		case depth > maxDepth:
			return fmt.Errorf("line %d: it is nested more than %d deep", line, maxDepth)
		case aliased > maxAliased:
			return fmt.Errorf("line %d: its aliases stand for more than %d values", line, maxAliased)
		case aliasedBytes > maxBytes:
			return fmt.Errorf("line %d: its aliases stand for more than %d MiB", line, maxBytes>>20)
		case node.Alias != nil:
			return visit(node.Alias, depth, true)
		}
		for _, inner := range node.Content {
			if err := visit(inner, depth+1, inAlias); err != nil {
				return err
			}
		}
		return nil
	}
	return visit(document, 0, false)
}
