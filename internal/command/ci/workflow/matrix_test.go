package workflow_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci/expression"
	"github.com/paws360/pawskind/internal/command/ci/workflow"
)

func TestRead_ExpandsMatrices(t *testing.T) {
	for name, test := range map[string]struct {
		strategy string
		want     []string
	}{
		"product in the file's order": {
			"matrix: {b: [2, 1], a: [x, y]}",
			[]string{"j (2, x)", "j (2, y)", "j (1, x)", "j (1, y)"},
		},
		"exclude": {
			"matrix: {a: [x, y], b: [1, 2], exclude: [{a: x, b: 2}, {a: y}]}",
			[]string{"j (x, 1)"},
		},
		"texts equal numbers": {
			`matrix: {node: ["20", 22], include: [{node: 20, lint: true}, {node: "22", e: 1}]}`,
			[]string{"j (20)", "j (22)"},
		},
		"include extends and adds": {
			"matrix: {a: [x, y], include: [{a: x, c: 1}, {a: z, c: 2}, {d: 3}]}",
			[]string{"j (x)", "j (y)", "j (z, 2)"},
		},
		"only include": {
			"matrix: {include: [{v: 1.26, os: linux}, {v: 2}]}",
			[]string{"j (1.26, linux)", "j (2)"},
		},
		"from an expression": {
			`matrix: {a: "${{ fromJSON('[\"p\", \"q\"]') }}"}`,
			[]string{"j (p)", "j (q)"},
		},
		"values that are mappings": {
			"matrix: {a: [{k: 1, l: x}]}",
			[]string{"j (1, x)"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			plan := read(t, "on: push\njobs:\n  j:\n    strategy: {"+test.strategy+", fail-fast: false, max-parallel: 2}\n"+
				"    runs-on: ubuntu-latest\n    steps: [{run: x}]\n", nil)
			require.Equal(t, test.want, keys(plan))
		})
	}
}

func TestRead_DoesNotOverwriteMatrixValuesByIncludes(t *testing.T) {
	plan := read(t, `on: push
jobs:
  j:
    strategy: {fail-fast: false, max-parallel: 2, matrix: {a: [x, y], include: [{c: 1}, {a: x, c: 2}]}}
    runs-on: ubuntu-latest
    steps: [{run: x}]
`, nil)
	require.Equal(t, map[string]any{"a": "x", "c": 2.0}, plan.Jobs[0].Matrix)
	require.Equal(t, map[string]any{"a": "y", "c": 1.0}, plan.Jobs[1].Matrix)
	require.False(t, plan.Jobs[0].FailFast)
	require.Equal(t, 2, plan.Jobs[0].MaxParallel)
}

// What depends on results of other jobs is known only during the run: a matrix, a label, an image.
func TestExpand(t *testing.T) {
	plan := read(t, `on: push
jobs:
  first: {`+step+`, outputs: {v: "1"}}
  all:
    needs: first
    strategy: {matrix: {v: "${{ fromJSON(needs.first.outputs.list) }}"}}
    runs-on: ${{ needs.first.outputs.label }}
    container: ${{ needs.first.outputs.image }}
    steps: [{run: x}]
  call:
    needs: first
    uses: ./.github/workflows/r.yml
    with: {who: "${{ needs.first.outputs.label }}", sure: "${{ needs.first.result == 'failure' }}"}
`, map[string]string{".github/workflows/r.yml": `on:
  workflow_call: {inputs: {who: {type: string}, sure: {type: boolean}, count: {type: number}}}
jobs:
  fixed: {` + step + `}
  where: {runs-on: "${{ inputs.who }}", steps: [{run: x}]}
`})
	require.Equal(t, []string{"first", "all", "call / fixed", "call / where"}, keys(plan))
	require.Empty(t, plan.Jobs[2].Later)
	require.NotEmpty(t, plan.Jobs[3].Later)
	needs := map[string]any{"first": map[string]any{"result": "success", "outputs": map[string]any{
		"list": `["p", "q"]`, "label": "ubuntu-latest", "image": "alpine:3.20",
	}}}
	env := &expression.Env{Contexts: map[string]any{"needs": needs, "inputs": map[string]any{}}}
	legs, err := plan.Jobs[1].Work.(*workflow.Leg).Expand(env)
	require.NoError(t, err)
	require.Equal(t, []string{"all (p)", "all (q)"}, keys(legs))
	require.Equal(t, "alpine:3.20", legs.Jobs[0].Container)
	require.Equal(t, []string{"ubuntu-latest"}, legs.Jobs[0].RunsOn)

	inputs, err := plan.Jobs[2].Work.(*workflow.Leg).Caller.Call.Inputs(env)
	require.NoError(t, err)
	require.Equal(t, map[string]any{"who": "ubuntu-latest", "sure": false, "count": 0.0}, inputs, "with their types")
}
