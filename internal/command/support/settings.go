package support

import (
	"bytes"
	"errors"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/yamltree"
)

// parsed is the text of a file whose secrets were masked by their keys.
type parsed []byte

// settings returns pawskind.yaml without its secrets. In its text, the mask could not tell a short password from prose.
func (b *bundle) settings(file string) (parsed, error) {
	content, err := confined.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var document yaml.Node
	if err := yamltree.Unmarshal(content, &document); err != nil || document.IsZero() {
		return nil, err
	}
	b.hideNode(&document)
	var out bytes.Buffer
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	err = errors.Join(encoder.Encode(&document), encoder.Close())
	return out.Bytes(), err
}

// hideNode masks the variables and the commands in a part of a YAML file.
func (b *bundle) hideNode(node *yaml.Node) {
	for _, inner := range node.Content {
		b.hideNode(inner)
	}
	node.HeadComment, node.LineComment, node.FootComment = "", "", "" // they can have earlier secrets in any form
	switch node.Kind {
	case yaml.MappingNode:
		hideVariable(yamltree.Text(yamltree.Get(node, "name")), yamltree.Get(node, "value"))
		for name, value := range yamltree.Pairs(node) {
			hideVariable(name, value)
		}
	case yaml.SequenceNode:
		items := yamltree.Items(node)
		var words []string
		for _, item := range items {
			words = append(words, item.Value)
		}
		for i, word := range b.hide.Command(words) {
			setText(items[i], word)
		}
	case yaml.ScalarNode:
		shown, _ := mask.Variable(b.hide.Known(node.Value))
		setText(node, shown)
	}
}

func hideVariable(name string, value *yaml.Node) {
	if text := yamltree.Text(value); text != "" && slices.Contains(mask.SecretsIn(name, text), text) {
		setText(value, mask.Stars)
	}
}

func setText(node *yaml.Node, text string) {
	if node.Kind == yaml.ScalarNode && node.Value != text {
		node.Value, node.Tag, node.Style = text, "!!str", yaml.DoubleQuotedStyle
	}
}
