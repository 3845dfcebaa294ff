package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNameOf_IsTheFirstWord(t *testing.T) {
	require.Equal(t, "k6", nameOf([]string{"/opt/bin/k6", "run", "-e", "TOKEN=marker"}, nil, []string{"api"}))
	require.Equal(t, "api (the command)", nameOf([]string{"./api", "test"}, nil, []string{"api"}))
}
