package result

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestJoinFixes_GivesEachURLOneQuery(t *testing.T) {
	type fix = map[string]string
	for name, c := range map[string]struct {
		fixes []fix
		want  string
	}{
		"one fix":             {[]fix{{"URL": "?a=1"}}, ""},
		"the same fix twice":  {[]fix{{"URL": "?a=1"}, {"URL": "?a=1"}}, ""},
		"two URLs":            {[]fix{{"URL": "?a=1"}, {"CACHE": "?b=2"}}, ""},
		"a change of code":    {[]fix{{"URL": "?a=1"}, nil}, ""},
		"two fixes":           {[]fix{{"URL": "?a=1"}, nil, {"URL": "?b=2&c=3"}}, "?a=1&b=2&c=3 to URL"},
		"three fixes":         {[]fix{{"URL": "?a=1"}, {"URL": "?b=2"}, {"URL": "?c=3"}}, "?a=1&b=2&c=3 to URL"},
		"a URL with a query":  {[]fix{{"URL": "&a=1"}, {"URL": "&b=2"}}, "&a=1&b=2 to URL"},
		"a common parameter":  {[]fix{{"URL": "?a=1&bb=2"}, {"URL": "?a=1&b=2"}}, "?a=1&bb=2&b=2 to URL"},
		"a pool for each URL": {[]fix{{"A": "?a=1", "B": "?a=1"}, {"A": "?b=2", "B": "?b=2"}}, "?a=1&b=2 to A and B"},
	} {
		var app App
		for _, suffixes := range c.fixes {
			app.Findings = append(app.Findings, Finding{Advice: Advice{Suffixes: suffixes}})
		}
		app.JoinFixes()
		require.Empty(t, app.Findings[0].Join, name)
		last := app.Findings[len(app.Findings)-1]
		if c.want == "" {
			require.Empty(t, last.Join, name)
			continue
		}
		want := "for this fix and those above, add " + c.want + ". They were not tried together"
		require.Contains(t, last.Details(), [2]string{"join", want}, name)
	}
}
