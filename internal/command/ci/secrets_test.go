package ci

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSecretsFrom(t *testing.T) {
	all := map[string]string{"TOKEN": "1", "Password": "2", "OTHER": "3"}
	for name, c := range map[string]struct {
		job  Job
		want []string
	}{
		"none":              {Job{Definition: "run: make"}, nil},
		"by name":           {Job{Definition: "a: ${{ secrets.token }}", Secrets: []string{"token"}}, []string{"TOKEN"}},
		"all, inherited":    {Job{Definition: "secrets: inherit"}, []string{"OTHER", "Password", "TOKEN"}},
		"all, by a formula": {Job{Definition: "a: ${{ secrets[matrix.name] }}"}, []string{"OTHER", "Password", "TOKEN"}},
		"all, as JSON":      {Job{Definition: "a: ${{ toJSON(secrets) }}"}, []string{"OTHER", "Password", "TOKEN"}},
	} {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, c.want, slices.Sorted(maps.Keys(c.job.SecretsFrom(all))))
		})
	}
	require.Len(t, all, 3)
}
