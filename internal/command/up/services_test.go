package up

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
)

func TestServiceOf_QuotesTheWordsOfACommand(t *testing.T) {
	for want, args := range map[string][]string{
		`serve --key ***`:          {"serve", "--key", "***"},
		`sh -c 'migrate && serve'`: {"sh", "-c", "migrate && serve"},
		`sh -c "echo 'a'" ''`:      {"sh", "-c", "echo 'a'", ""},
	} {
		s := serviceOf(project.App{Kind: project.KindImage}, v1alpha1.AppSpec{Args: args})
		require.Contains(t, s.Lines, []string{"command", want})
	}
}
