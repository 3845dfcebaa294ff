package workflow

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/yamltree"
)

// ParseYAML returns the root of a document without comments and aliases, or nil if it is empty.
func ParseYAML(content []byte) (*yaml.Node, error) {
	var document yaml.Node
	if err := yamltree.CheckSize(content); err != nil {
		return nil, err
	}
	if err := yaml.Unmarshal(content, &document); err != nil || len(document.Content) == 0 {
		return nil, err
	}
	if err := yamltree.Check(&document); err != nil {
		return nil, err
	}
	resolve(&document)
	return document.Content[0], nil
}

// resolve replaces the aliases below a node by their values, and removes anchors and comments.
func resolve(node *yaml.Node) {
	for i, one := range node.Content {
		node.Content[i] = cmp.Or(one.Alias, one)
		resolve(one)
	}
	node.Anchor, node.HeadComment, node.LineComment, node.FootComment = "", "", "", ""
}

// child returns the value at a path of keys in nested mappings, or nil.
func child(node *yaml.Node, path ...string) *yaml.Node {
	if len(path) == 0 {
		return node
	}
	for name, one := range pairs(node) {
		if name == path[0] {
			return child(one, path[1:]...)
		}
	}
	return nil
}

// value returns the text of the scalar at a path of keys, or "".
func value(node *yaml.Node, path ...string) string {
	return cmp.Or(child(node, path...), &yaml.Node{}).Value
}

// keyLine returns the line of a key in a mapping, or that of the mapping if it has no such key.
func keyLine(node *yaml.Node, key string) int {
	for i := 0; i+1 < len(node.Content); i += 2 {
		if node.Content[i].Value == key {
			return node.Content[i].Line
		}
	}
	return node.Line
}

// pairs iterates over the keys and values of a mapping in the order of the file.
func pairs(node *yaml.Node) iter.Seq2[string, *yaml.Node] {
	return func(yield func(string, *yaml.Node) bool) {
		for i := 0; node != nil && node.Kind == yaml.MappingNode && i+1 < len(node.Content); i += 2 {
			if !yield(node.Content[i].Value, node.Content[i+1]) {
				return
			}
		}
	}
}

// items returns the elements of a sequence.
func items(node *yaml.Node) []*yaml.Node {
	if node == nil || node.Kind != yaml.SequenceNode {
		return nil
	}
	return node.Content
}

// words returns a scalar, the scalars of a sequence, or the keys of a mapping.
func words(node *yaml.Node) (list []string) {
	if value(node) != "" {
		return []string{node.Value}
	}
	for _, one := range items(node) {
		if one.Kind == yaml.ScalarNode {
			list = append(list, one.Value)
		}
	}
	for key := range pairs(node) {
		list = append(list, key)
	}
	return list
}

// text returns a node as YAML, or "" for nil.
func text(node *yaml.Node) string {
	if node == nil {
		return ""
	}
	content, err := yaml.Marshal(node)
	if err != nil {
		return node.Value
	}
	return strings.TrimSuffix(string(content), "\n")
}

// lineWith returns the line of the first value that contains one of the mentions, or 0.
func lineWith(node *yaml.Node, mentions ...string) int {
	if slices.ContainsFunc(mentions, func(name string) bool { return strings.Contains(node.Value, name) }) {
		return node.Line
	}
	for _, one := range node.Content {
		if line := lineWith(one, mentions...); line > 0 {
			return line
		}
	}
	return 0
}
