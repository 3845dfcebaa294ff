package compose

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/yamltree"
)

// place is a line of a file.
type place struct {
	file string
	line int
}

// lines finds the places of services and their keys in the Compose files.
type lines struct {
	folder string
	files  []document
}

// document is a parsed Compose file. Its name is relative to the project's folder.
type document struct {
	name string
	root *yaml.Node
}

func readLines(root string, files []string) (lines, error) {
	l := lines{folder: filepath.Dir(files[0])}
	for _, file := range files {
		text, err := confined.ReadFile(file)
		if err != nil {
			return l, err
		}
		name, err := filepath.Rel(root, file)
		if err != nil {
			name = file
		}
		var node yaml.Node
		if err := yamltree.Unmarshal(text, &node); err != nil {
			return l, fmt.Errorf("%s: %w", name, err)
		}
		if root := yamltree.Content(&node); root.Kind != yaml.MappingNode {
			return l, fmt.Errorf("%s is not a Compose file", filepath.Base(file))
		}
		l.files = append(l.files, document{name, &node})
	}
	return l, nil
}

// find returns the place of a service's key. If the key has several values, text chooses the one that contains it.
// Without the key it returns the place of the service. Later files override earlier ones, so they are searched first.
func (l lines) find(service, key, text string) place {
	for _, f := range slices.Backward(l.files) {
		_, node := yamltree.Entry(yamltree.Content(f.root), "services")
		_, node = yamltree.Entry(node, service)
		name, value := yamltree.Entry(node, key)
		if name == nil {
			continue
		}
		if text == "" {
			return place{f.name, name.Line}
		}
		if line := containing(value, text); line > 0 {
			return place{f.name, line}
		}
	}
	return l.service(service)
}

// findInner returns the place of a key that can be inside others, such as deploy.resources.limits.pids.
func (l lines) findInner(service, key string) place {
	outer, inner, _ := strings.Cut(key, ".")
	if at := l.find(service, outer, inner[strings.LastIndex(inner, ".")+1:]); at != l.service(service) {
		return at
	}
	return l.find(service, outer, "")
}

// service returns the place of a service. One that another file defines has line 0 of the first file.
func (l lines) service(service string) place {
	for _, f := range l.files {
		_, node := yamltree.Entry(yamltree.Content(f.root), "services")
		if name, _ := yamltree.Entry(node, service); name != nil {
			return place{f.name, name.Line}
		}
	}
	return place{file: l.files[0].name}
}

// containing returns the line of the first scalar that contains the text, or 0.
func containing(node *yaml.Node, text string) int {
	node = yamltree.Resolve(node)
	if node == nil {
		return 0
	}
	if node.Kind == yaml.ScalarNode && strings.Contains(node.Value, text) {
		return node.Line
	}
	for _, c := range node.Content {
		if line := containing(c, text); line > 0 {
			return line
		}
	}
	return 0
}
