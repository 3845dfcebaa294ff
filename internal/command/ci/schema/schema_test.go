package schema

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// considered are the keys of which package workflow or package runner does what GitHub does, or reports that it does
// not.
var considered = map[string]string{
	"workflow-root": "concurrency defaults description env jobs name on permissions run-name",
	"job-factory": "cancel-timeout-minutes concurrency container continue-on-error defaults env environment if name " +
		"needs outputs permissions runs-on services snapshot steps strategy timeout-minutes",
	"workflow-job":              "concurrency if name needs permissions secrets strategy uses with",
	"strategy":                  "fail-fast matrix max-parallel",
	"container-mapping":         "credentials env image options ports volumes",
	"service-container-mapping": "command credentials entrypoint env image options ports volumes",
	"concurrency-mapping":       "cancel-in-progress group queue",
	"run-step":                  "background continue-on-error env id if name run shell timeout-minutes working-directory",
	"regular-step":              "background continue-on-error env id if name timeout-minutes uses with",
}

// A newer schema can have keys that the code ignores. They would have no effect here.
func TestSchema_HasOnlyKeysThatAreConsidered(t *testing.T) {
	definitions := workflows()
	for name, keys := range considered {
		require.Equal(t, strings.Fields(keys), slices.Sorted(maps.Keys(definitions[name].Mapping.Properties)),
			"%s: decide what pawskind ci does with the new key, then add it to the list", name)
	}
	require.Equal(t, []string{"run-step", "regular-step", "wait-step", "wait-all-step", "cancel-step", "parallel-step"},
		definitions["steps-item"].OneOf)
	require.Equal(t, []string{
		"github", "inputs", "vars", "needs", "strategy", "matrix", "steps", "job", "runner", "env",
		"always(0,0)", "failure(0,0)", "cancelled(0,0)", "success(0,0)", "hashFiles(1,255)",
	}, definitions["step-if"].Context, "contexts and functions")
}

func TestWorkflow(t *testing.T) {
	const job = "jobs:\n  a:\n    runs-on: ubuntu-latest\n"
	for name, c := range map[string]struct {
		yaml string
		want []Problem
	}{
		"valid": {
			"on: push\n" + job + "    if: github.ref == 'x'\n    steps: [{run: x, env: {A: 1, B: true}}]\n", nil,
		},
		"an alias":                     {"on: push\n" + job + "    env: &e {A: 1}\n    steps: [{run: x, env: *e}]\n", nil},
		"a mapping from an expression": {"on: push\n" + job + "    steps: [{run: x, env: '${{ matrix.env }}'}]\n", nil},
		"several": {
			"on: push\nname: [x]\n" + job + "    steps:\n      - run: ${{ a }}\n      - name: x\n",
			[]Problem{
				{Line: 2, Text: "a sequence was not expected"},
				{Line: 7, Text: "unrecognized named-value: 'a', at position 1 in expression: a"},
				{Line: 8, Text: "add one of these keys: cancel, run, shell, uses, wait, wait-all, with, working-directory"},
			},
		},
		"no expression here": {
			"on: push\nname: ${{ github.ref }}\n" + job, []Problem{{Line: 2, Text: "unrecognized named-value: 'github', " +
				"at position 1 in expression: github.ref"}},
		},
		"an unknown key": {
			"on: push\n" + job + "    colour: red\n", []Problem{{Line: 5, Text: "unexpected key 'colour'", Unknown: true}},
		},
		"an unknown event": {"on: [push, pushed]\n" + job, []Problem{{Line: 1, Text: "unexpected value 'pushed'"}}},
		"no event":         {job, []Problem{{Line: 1, Text: "the required key on is missing"}}},
		"a long script": {
			"on: push\n" + job + "    steps: [{run: '${{ github.ref }}" + strings.Repeat("x", 21000) + "'}]\n",
			[]Problem{{Line: 5, Text: "a text with expressions can have at most 21000 characters"}},
		},
		"no runs-on": {
			"on: push\njobs:\n  a:\n    steps: []\n", []Problem{{Line: 4, Text: "the required key runs-on is missing"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var document yaml.Node
			require.NoError(t, yaml.Unmarshal([]byte(c.yaml), &document))
			require.Equal(t, c.want, Workflow(document.Content[0]))
		})
	}
}

// make audit names GitHub's present schema, of the npm package @actions/workflow-parser.
func TestSchema_HasTheKeysOfGitHubs(t *testing.T) {
	file := os.Getenv("PAWSKIND_WORKFLOW_SCHEMA")
	if file == "" {
		t.Skip("needs the newest schema of GitHub, which make audit PART=workflows fetches")
	}
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	var theirs struct {
		Definitions map[string]struct {
			Mapping struct{ Properties map[string]any }
		}
	}
	require.NoError(t, json.Unmarshal(content, &theirs))
	for name, d := range theirs.Definitions {
		if name == "image-version-mapping" { // filters of events are not checked
			continue
		}
		own := cmp.Or(workflows()[name].Mapping, &mapping{})
		assert.ElementsMatch(t, slices.Collect(maps.Keys(d.Mapping.Properties)), slices.Collect(maps.Keys(own.Properties)),
			name)
	}
}
