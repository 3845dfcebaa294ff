package project

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEdit_KeepsCommentsAndOrder(t *testing.T) {
	before := `# The shop.
name: shop
ports:
  postgres: 5433 # another project uses 5432
apps:
  api: {port: 8080}
`
	after, err := edit([]byte(before), []Change{
		{Path: []string{"spec", "postgres", "parameters", "max_connections"}, Value: "200"},
		{Path: []string{"spec", "redis", "quorum"}, Value: "3", Plain: true},
		{Path: []string{"ports", "postgres"}, Value: "5434", Plain: true},
	})
	require.NoError(t, err)
	require.Equal(t, `# The shop.
name: shop
ports:
  postgres: 5434 # another project uses 5432
apps:
  api: {port: 8080}
spec:
  postgres:
    parameters:
      max_connections: "200"
  redis:
    quorum: 3
`, string(after))
}

func TestEdit_CreatesTheFile(t *testing.T) {
	after, err := edit(nil, []Change{{Path: []string{"name"}, Value: "shop"}})
	require.NoError(t, err)
	require.Equal(t, "name: shop\n", string(after))
}

func TestEdit_WritesListsAndFillsEmptyKeys(t *testing.T) {
	after, err := edit([]byte("apps:\n  api:\n  web:\n    command: old\n    healthcheck: [old]\n"), []Change{
		{Path: []string{"apps", "api", "port"}, Value: "80", Plain: true},
		{Path: []string{"apps", "web", "command"}, List: []string{"serve", "80"}},
		{Path: []string{"apps", "web", "healthcheck"}, Value: "none"},
	})
	require.NoError(t, err)
	require.Equal(t, `apps:
  api:
    port: 80
  web:
    command: [serve, "80"]
    healthcheck: none
`, string(after))
}
