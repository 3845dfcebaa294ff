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

// Unmarshal is yaml.Unmarshal for a file of a user. It refuses one beyond the limits.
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
func Check(document *yaml.Node) error {
	return CheckTree(document, func(n *yaml.Node) ([]*yaml.Node, *yaml.Node, int) { return n.Content, n.Alias, n.Line })
}

// CheckTree is Check for the nodes of any library. It visits at most maxAliased nodes more than the file has.
func CheckTree[N any](document *N, parts func(*N) (content []*N, alias *N, line int)) error {
	aliased := 0
	var visit func(node *N, depth int, inAlias bool) error
	visit = func(node *N, depth int, inAlias bool) error {
		content, alias, line := parts(node)
		if inAlias {
			aliased++
		}
		switch {
		case depth > maxDepth && inAlias:
			return fmt.Errorf("line %d: an anchor contains itself, or is nested more than %d deep", line, maxDepth)
		case depth > maxDepth:
			return fmt.Errorf("line %d: it is nested more than %d deep", line, maxDepth)
		case aliased > maxAliased:
			return fmt.Errorf("line %d: its aliases stand for more than %d values", line, maxAliased)
		case alias != nil:
			return visit(alias, depth, true)
		}
		for _, inner := range content {
			if err := visit(inner, depth+1, inAlias); err != nil {
				return err
			}
		}
		return nil
	}
	return visit(document, 0, false)
}
