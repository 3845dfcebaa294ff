package session

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestSelectApps(t *testing.T) {
	node := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(node, "package.json"), []byte("{}"), 0o644))
	stack := project.Stack{Apps: []project.App{
		{Name: "web", Path: node}, {Name: "admin", Path: node}, {Name: "migrate", Path: node, Once: true},
		{Name: "worker", Path: t.TempDir()},
	}}
	for name, c := range map[string]struct {
		Options
		want, refused string
	}{
		"all that can run here":   {want: "web admin"},
		"one":                     {Options: Options{Apps: []string{"admin"}}, want: "admin"},
		"with its command":        {Options: Options{Apps: []string{"worker"}, Command: []string{"air"}}, want: "worker"},
		"without its command":     {Options: Options{Apps: []string{"worker"}}, refused: "pawskind dev worker -- COMMAND"},
		"a job":                   {Options: Options{Apps: []string{"migrate"}}, refused: "no app migrate"},
		"one command for several": {Options: Options{Command: []string{"air"}}, refused: "a command is for one app"},
	} {
		t.Run(name, func(t *testing.T) {
			apps, err := selectApps(stack, c.Options)
			if c.refused != "" {
				require.ErrorContains(t, err, c.refused)
				return
			}
			require.NoError(t, err)
			var names []string
			for _, app := range apps {
				names = append(names, app.Name)
			}
			require.Equal(t, c.want, strings.Join(names, " "))
		})
	}
}
