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
