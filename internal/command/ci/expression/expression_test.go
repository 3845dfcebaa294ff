package expression

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func env() *Env {
	return &Env{Status: "success", Contexts: map[string]any{
		"env":    map[string]any{"NAME": "value", "TRICKY": "}}"},
		"matrix": map[string]any{"version": 1.5, "list": []any{"a", "b"}, "whole": 3.0, "os": map[string]any{"Name": "x"}},
		"needs":  Later,
		"inputs": map[string]any{"known": true, "other": Later},
		"github": map[string]any{"event": map[string]any{"commits": []any{
			map[string]any{"id": 1.0, "tags": []any{"p", "q"}}, map[string]any{"id": 2.0}, "text",
		}}},
	}}
}

func TestText(t *testing.T) {
	for text, want := range map[string]string{
		"plain":                                              "plain",
		"${{ env.NAME }}":                                    "value",
		"a ${{ env.NAME }} b ${{ env.NONE }}.":               "a value b .",
		"${{ '}}' }} and ${{ 'it''s' }}":                     "}} and it's",
		"${{ matrix.version }}-${{ matrix.whole }}":          "1.5-3",
		"${{ true }} ${{ null }} ${{ 1 == 1 }}":              "true  true",
		"${{ matrix.list }} ${{ matrix.os }}":                "Array Object",
		"${{ format('{0}-{1}', 'a', env.NAME) }}":            "a-value",
		"${{ contains(matrix.list, 'b') && 'yes' || 'no' }}": "yes",
		"${{ join(matrix.list, '+') }}":                      "a+b",
	} {
		got, err := env().Text(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
}

// The values are those of GitHub's runner: EvaluationResult.cs, ExpressionUtility.cs, Index.cs and its functions.
func TestValue(t *testing.T) {
	for text, want := range map[string]any{
		"null != null": false, "null == null": true, "null > null": false, "null >= null": true, "null < null": false,
		"null == 0": true, "'' == 0": true, "'1' == 1": true, "' 1.0 ' == 1": true, "'0x10' == 16": true, "'a' == 'A'": true,
		"'a' < 'B'": true, "true == 'true'": false, "true == '1'": true, "true > false": true, "NaN == NaN": false,
		"matrix.list == matrix.list": true, "matrix.list == matrix.os": false, "matrix.os == null": false,
		"!'' && !0 && !null && !NaN": true, "!!matrix.os": true, "1 || 2 && false": 1.0, "'' || 'b'": "b",
		"0x1F": 31.0, "0o17": 15.0, "-1.5e2": -150.0, ".5": 0.5, "-Infinity": math.Inf(-1),
		"env.name": nil, "env['NAME']": "value", "MATRIX.OS.name": "x", "matrix['os']['NAME']": "x",
		"matrix.list[1]": "b", "matrix.list['1']": "b", "matrix.list[1.9]": "b", "matrix.list[2]": nil,
		"matrix.list[-1]": nil, "matrix.none.deeper[0].*": filtered{},
		"github.event.commits.*.id":            filtered{1.0, 2.0},
		"github.event.commits[*].tags.*":       filtered{"p", "q"},
		"join(github.event.commits.*.id)":      "1,2",
		"join('a', '-')":                       "a",
		"contains('Hello', 'ELL')":             true,
		"contains(fromJSON('[1, true]'), '1')": true,
		"contains(matrix.os, 'x')":             false,
		"startsWith('ab', 'A')":                true,
		"ENDSWITH(12, 2)":                      true,
		"format('{{{0}}} {1}', 1, null)":       "{1} ",
		"toJSON('a & <b>')":                    `"a & <b>"`,
		"toJSON(matrix.list)":                  "[\n  \"a\",\n  \"b\"\n]",
		"toJSON(fromJSON('{}'))":               "{}",
		"case(false, 1, 2 > 1, 'two', 'none')": "two",
		"case(false, 1, 'none')":               "none",
		"inputs.known || needs.a.result":       true,
	} {
		got, err := env().Value(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
}

func TestValue_ReportsWhatIsKnownOnlyLater(t *testing.T) {
	for _, text := range []string{"needs.a.result == 'success'", "inputs.other", "toJSON(inputs)", "join(inputs.*)"} {
		_, err := env().Value(text)
		require.ErrorIs(t, err, ErrLater, text)
	}
}

func TestCondition(t *testing.T) {
	for text, want := range map[string][3]bool{ // after success, after failure, when cancelled
		"":                                 {true, false, false},
		"env.NAME == 'value'":              {true, false, false},
		"${{ env.NAME == 'value' }}":       {true, false, false},
		"env.NAME == 'other'":              {false, false, false},
		"always()":                         {true, true, true},
		"failure()":                        {false, true, false},
		"cancelled()":                      {false, false, true},
		"${{ !cancelled() }}":              {true, true, false},
		"${{ env.NONE }} == 'x'":           {true, false, false}, // a text that is not empty
		"${{ env.NAME }}":                  {true, false, false},
		"env.NAME == 'other'\n":            {false, false, false},
		"${{ env.NAME == 'other' }}\n":     {true, false, false}, // a block: the end of the line is part of the text
		"success() || env.NAME == 'value'": {true, true, true},
		"contains('always()', 'x')":        {false, false, false},
	} {
		for i, status := range []string{"success", "failure", "cancelled"} {
			e := env()
			e.Status, e.Cancelled = status, status == "cancelled"
			got, err := e.Condition(text)
			require.NoError(t, err, text)
			require.Equal(t, want[i], got, "%s after %s", text, status)
		}
	}
}

func TestCheck(t *testing.T) {
	allowed := []string{"github", "env", "hashFiles(1,255)", "success(0,MAX)"}
	for text, want := range map[string]string{
		"github.sha && hashFiles('a', 'b') || SUCCESS('a')": "",
		"env.":                           "unexpected end of expression: env.",
		"env.A ==":                       "unexpected end of expression: env.A ==",
		"env.A B":                        "unexpected symbol: 'B', at position 7 in expression: env.A B",
		"(env.A":                         "unexpected end of expression",
		"\"a\"":                          "unexpected symbol",
		"1a":                             "unexpected symbol: '1a'",
		"env.A = 'a'":                    "unexpected symbol: '= 'a'', at position 7",
		"matrix.a":                       "unrecognized named-value: 'matrix', at position 1",
		"success":                        "unrecognized named-value: 'success'",
		"upper(env.A)":                   "unrecognized function: 'upper'",
		"env('A')":                       "unrecognized function: 'env'",
		"hashFiles()":                    "wrong number of arguments: 'hashFiles'",
		"contains('a')":                  "wrong number of arguments: 'contains'",
		"case(true, 1, false, 2)":        "wrong number of arguments: 'case'",
		strings.Repeat("!", 60) + "true": "more than 50 levels",
	} {
		err := Check(text, allowed)
		if want == "" {
			require.NoError(t, err, text)
			continue
		}
		require.ErrorContains(t, err, want, text)
	}
}

func TestText_ReportsInvalidExpressions(t *testing.T) {
	for text, want := range map[string]string{
		"${{ env. }}": "unexpected end", "${{ nothing.at.all }}": "the context nothing is not available here",
		"${{ fromJSON('[') }}": "fromJSON", "${{ unknown() }}": "the function unknown is not available here",
		"a ${{ open": "}} is missing", "${{ format('{1}', 1) }}": "there is no value for {1}", "${{ format('{') }}": "brace",
		"${{ case('a', 1, 2) }}": "is not a boolean",
	} {
		_, err := env().Text(text)
		require.ErrorContains(t, err, want, text)
	}
}

func TestNode(t *testing.T) {
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(`
a: ${{ matrix.list }}
b: [x, '${{ env.NAME }}', 2, "2", 010, 1.10, 2024-01-02, yes, ~, !!str 3]
${{ env.NAME }}: {d: true}
${{ insert }}: ${{ matrix.os }}
`), &document))
	got, err := env().Node(document.Content[0])
	require.NoError(t, err)
	require.Equal(t, map[string]any{
		"a": []any{"a", "b"}, "b": []any{"x", "value", 2.0, "2", 10.0, 1.1, "2024-01-02", "yes", nil, "3"},
		"value": map[string]any{"d": true}, "Name": "x",
	}, got)
}
