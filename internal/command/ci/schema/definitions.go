package schema

import (
	"encoding/json"
	"fmt"
	"sync"

	act "github.com/nektos/act/pkg/schema"
)

// definition describes a value. A definition with OneOf allows all that the definitions with these names allow.
type definition struct {
	Context       []string `json:"context"`
	OneOf         []string `json:"one-of"`
	AllowedValues []string `json:"allowed-values"`
	Mapping       *mapping `json:"mapping"`
	Sequence      *struct {
		ItemType string `json:"item-type"`
	} `json:"sequence"`
	String *struct {
		Constant string `json:"constant"`
		NonEmpty bool   `json:"require-non-empty"`
	} `json:"string"`
	Boolean, Number, Null *struct{}
}

type mapping struct {
	Properties     map[string]property `json:"properties"`
	LooseKeyType   string              `json:"loose-key-type"`
	LooseValueType string              `json:"loose-value-type"`
}

// property is a key of a mapping, with the name of its definition.
type property struct {
	Type     string
	Required bool
}

// builtIn are the definitions that the schemas use and do not contain.
const builtIn = `{"any": {"one-of": ["null", "boolean", "number", "string", "sequence", "mapping"]},
	"null": {"null": {}}, "boolean": {"boolean": {}}, "number": {"number": {}}, "string": {"string": {}},
	"non-empty-string": {"string": {"require-non-empty": true}}, "sequence": {"sequence": {"item-type": "any"}},
	"sequence-of-string": {"sequence": {"item-type": "string"}},
	"mapping": {"mapping": {"loose-key-type": "string", "loose-value-type": "any"}}}`

var (
	workflows = sync.OnceValue(func() map[string]definition { return withNewer(load(act.GetWorkflowSchema())) })
	actions   = sync.OnceValue(func() map[string]definition { return load(act.GetActionSchema()) })
)

func load(from *act.Schema) (all map[string]definition) {
	content, err := json.Marshal(from.Definitions)
	if err == nil {
		err = json.Unmarshal(content, &all)
	}
	if err == nil {
		err = json.Unmarshal([]byte(builtIn), &all)
	}
	if err != nil {
		panic(fmt.Sprintf("a schema is invalid: %v", err)) // it is part of the program
	}
	return all
}
