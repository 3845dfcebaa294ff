package workflow

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/ci/expression"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

// Payload reads a file with the payload of an event.
func Payload(file string) (payload map[string]any, err error) {
	if file == "" {
		return nil, nil
	}
	content, err := confined.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(content, &payload)
	}
	if err != nil {
		return nil, problem.New(problem.Usage, "cannot read the event's payload in %s", file).Because(err).
			Do("Give a JSON object, such as a webhook's body")
	}
	return payload, nil
}

// resolveEvent returns the event, or the default one if it is empty. It returns an error if the
// event does not trigger the workflow.
func resolveEvent(s *Source, event string) (string, error) {
	on := words(child(s.root, "on"))
	if event == "" {
		for _, one := range slices.Concat([]string{"push", "pull_request", "workflow_dispatch"}, on) {
			if slices.Contains(on, one) && one != "workflow_call" {
				return one, nil
			}
		}
	}
	line := keyLine(s.root, "on")
	switch {
	case event == "":
		return "", problem.New(problem.EventForeign, "%s:%d: only other workflows can call it", s.File, line)
	case slices.Contains(on, event):
		return event, nil
	}
	return "", problem.New(problem.EventForeign, "%s:%d: the workflow does not run on %s", s.File, line, event).
		Do("It runs on: %s", strings.Join(on, ", "))
}

// dispatchInputs validates the inputs of a workflow_dispatch event and adds the defaults.
func dispatchInputs(s *Source, o Options) (map[string]any, error) {
	values := map[string]any{}
	for name, node := range pairs(child(s.root, "on", o.Event, "inputs")) {
		text, set := o.Inputs[name]
		if !set {
			text = value(node, "default")
			if missing := text == "" && value(node, "required") == "true"; missing && o.Listing {
				values[name] = expression.Later
				continue
			} else if missing {
				return nil, s.invalid(node.Line, "the input %s is required", name).Do("Give it: --input %s=VALUE", name)
			}
		}
		if options := words(child(node, "options")); len(options) > 0 && text != "" && !slices.Contains(options, text) {
			return nil, s.invalid(node.Line, "%q is not a value of the input %s", text, name).
				Do("It can be: %s", strings.Join(options, ", "))
		}
		kind := value(node, "type")
		text = cmp.Or(text, map[string]string{"boolean": "false", "number": "0"}[kind])
		var err error
		if values[name], err = typed(text, kind); err != nil {
			return nil, s.invalid(node.Line, "the input %s: %s", name, err)
		}
	}
	for name, text := range o.Inputs {
		if _, known := values[name]; known {
			continue
		} else if o.Event == "workflow_dispatch" {
			return nil, s.invalid(keyLine(s.root, "on"), "the workflow has no input %q", name).Do("Leave it out")
		}
		values[name] = text
	}
	return values, nil
}
