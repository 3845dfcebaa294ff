package project

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestValidName(t *testing.T) {
	for name, want := range map[string]string{
		"My_Shop": "my-shop", "42-things": "things", "---": "app", "Redis": "redis-app",
		"shop.example.com": "shop-example-com", strings.Repeat("a", 39) + "-b": strings.Repeat("a", 39),
	} {
		require.Equal(t, want, ValidName(name), name)
		require.Regexp(t, appName, ValidName(name))
		require.Regexp(t, clusterName, ValidName(name))
	}
}
