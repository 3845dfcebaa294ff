package expression

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Part is an expression, or the plain text around expressions.
type Part struct {
	Text       string
	Expression bool
}

// Split separates the expressions in a text from the rest. A }} in quotes does not end an expression.
func Split(text string) (parts []Part, err error) {
	for {
		before, after, found := strings.Cut(text, "${{")
		if before != "" {
			parts = append(parts, Part{Text: before})
		}
		if !found {
			return parts, nil
		}
		inner := untilClosed.FindStringSubmatch(after)
		if inner == nil {
			return parts, errors.New("the expression is not closed: }} is missing")
		}
		parts = append(parts, Part{strings.TrimSpace(inner[1]), true})
		text = after[len(inner[0]):]
	}
}

var untilClosed = regexp.MustCompile(`^((?:'[^']*'|[^'])*?)\}\}`)

// Scalar evaluates a text. If it is one expression, the result has the type of its value.
func (e *Env) Scalar(text string) (any, error) {
	return limited(e, func(e *Env) (any, error) { return e.scalar(text) })
}

func (e *Env) scalar(text string) (any, error) {
	parts, err := Split(text)
	if err != nil {
		return nil, err
	}
	var all strings.Builder
	for _, part := range parts {
		var value any = part.Text
		if part.Expression {
			value, err = e.value(part.Text)
			charge(e.Budget, value)
		}
		switch {
		case e.Partial && errors.Is(err, ErrLater):
			return text, nil
		case err != nil || len(parts) == 1:
			return value, err
		}
		all.WriteString(String(value))
	}
	return all.String(), nil
}

// Text replaces the expressions in a text by their values.
func (e *Env) Text(text string) (string, error) {
	value, err := e.Scalar(text)
	return String(value), err
}

// Condition evaluates an `if`. Without a status function, success() must hold, too.
func (e *Env) Condition(text string) (bool, error) {
	if strings.TrimSpace(text) == "" {
		return e.Status == "success", nil
	}
	if !strings.Contains(text, "${{") {
		text = "${{" + text + "}}"
	}
	parts, err := Split(text)
	checksStatus := false
	for _, part := range parts {
		if part.Expression {
			p := parse(part.Text)
			err, checksStatus = cmp.Or(err, p.err), checksStatus || slices.ContainsFunc(p.names, isStatusFunction)
		}
	}
	if err != nil || !checksStatus && e.Status != "success" {
		return false, err
	}
	value, err := e.Scalar(text) // a text around expressions is true
	return Truthy(value), err
}

func isStatusFunction(n *node) bool {
	return n.kind == call && slices.Contains([]string{"always", "cancelled", "failure", "success"}, n.name)
}

// Node converts YAML to plain values and evaluates the expressions in it. A missing node has the value nil.
func (e *Env) Node(node *yaml.Node) (any, error) {
	return limited(e, func(e *Env) (any, error) { return e.node(node) })
}

func (e *Env) node(node *yaml.Node) (any, error) {
	if node == nil {
		return nil, nil
	}
	e.Budget.Steps(1)
	switch node.Kind {
	case yaml.AliasNode:
		return e.Node(node.Alias)
	case yaml.MappingNode:
		return e.mapping(node)
	case yaml.SequenceNode:
		result := []any{}
		for _, item := range node.Content {
			value, err := e.Node(item)
			if err != nil {
				return nil, err
			}
			result = append(result, value)
		}
		return result, nil
	case yaml.ScalarNode:
		value := Literal(node)
		if text, is := value.(string); is {
			return e.Scalar(text)
		}
		return value, nil
	}
	return nil, nil
}

func (e *Env) mapping(node *yaml.Node) (any, error) {
	result := map[string]any{}
	for i := 0; i+1 < len(node.Content); i += 2 {
		value, err := e.Node(node.Content[i+1])
		if err != nil {
			return nil, err
		}
		if Insert.MatchString(node.Content[i].Value) {
			inserted, _ := value.(map[string]any)
			maps.Copy(result, inserted)
			continue
		}
		key, err := e.Text(node.Content[i].Value)
		if err != nil {
			return nil, err
		}
		result[key] = value
	}
	return result, nil
}

// Insert matches the key whose value is inserted into the mapping around it.
var Insert = regexp.MustCompile(`^\$\{\{\s*insert\s*\}\}$`)

// Texts evaluates a mapping of texts, such as `env`. It returns an empty map for nil.
func (e *Env) Texts(node *yaml.Node) (map[string]string, error) {
	value, err := e.Node(node)
	if _, is := value.(map[string]any); err == nil && !is && value != nil {
		err = fmt.Errorf("line %d: expected a mapping, found %s", node.Line, String(value))
	}
	return Map(value), err
}

// Literal returns the value of a scalar without evaluating expressions. GitHub uses YAML's core schema. Package
// yaml would read 010 as octal, and dates as times.
func Literal(node *yaml.Node) any {
	const quoted = yaml.DoubleQuotedStyle | yaml.SingleQuotedStyle | yaml.LiteralStyle | yaml.FoldedStyle
	if node.Style&quoted != 0 || node.Style&yaml.TaggedStyle != 0 && node.ShortTag() == "!!str" {
		return node.Value
	}
	switch node.Value {
	case "", "~", "null", "Null", "NULL":
		return nil
	case "true", "True", "TRUE":
		return true
	case "false", "False", "FALSE":
		return false
	case ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF":
		return math.Inf(1)
	case "-.inf", "-.Inf", "-.INF":
		return math.Inf(-1)
	case ".nan", ".NaN", ".NAN":
		return math.NaN()
	}
	if digits.MatchString(node.Value) {
		return Number(node.Value)
	}
	return node.Value
}
