package dashboard

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestAddUses(t *testing.T) {
	components := []Component{
		{Name: "backend"}, {Name: "web", App: true, Needs: []string{"postgres"}}, {Name: "backend", App: true},
	}
	addUses(components, []project.App{
		{Name: "web", Env: map[string]string{"A": "http://backend:8080/api", "B": "backend:9000", "C": "the backend"}},
		{Name: "backend", Env: map[string]string{"OWN": "backend", "SEARCH": "http://search"}}, {Name: "gone"},
	})
	require.Equal(t, []string{"postgres", "backend"}, components[1].Needs)
	require.Empty(t, components[2].Needs)
}
