package expression

import (
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/budget"
)

// maxLength is how many characters an expression can have on GitHub. It also limits chains of operators.
const maxLength = 21000

// limited calls evaluate with an Env that has a budget: that of e, or else a new one.
func limited(e *Env, evaluate func(*Env) (any, error)) (any, error) {
	if e.Budget != nil {
		return evaluate(e)
	}
	return budget.Run("the expression", func(b *budget.Budget) (any, error) {
		own := *e
		own.Budget = b
		return evaluate(&own)
	})
}

// charge charges a value with all that it contains.
func charge(b *budget.Budget, value any) {
	defer b.Nest()()
	if text, is := value.(string); is {
		b.Bytes(len(text))
	}
	for _, one := range elements(value) {
		charge(b, one)
	}
}

// chargeCall charges the result of a function before it is made. Those of other functions are no longer than their
// arguments.
func (e *Env) chargeCall(name string, arguments []any) {
	switch name {
	case "tojson":
		charge(e.Budget, arguments[0])
	case "format":
		for _, found := range placeholders.FindAllString(e.Budget.Text(String(arguments[0])), budget.MaxSteps+1) {
			e.Budget.Steps(1)
			if i, err := strconv.Atoi(strings.Trim(found, "{}")); err == nil && i < len(arguments)-1 {
				e.Budget.Bytes(len(String(arguments[i+1])))
			}
		}
	case "join":
		for _, text := range List(arguments[0]) {
			e.Budget.Text(text)
			e.Budget.Bytes(len(String(arguments[len(arguments)-1])))
		}
	}
}
