package node

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The error of a failed build once had only the packages that were compiled last.
func TestIsPackage(t *testing.T) {
	for line, want := range map[string]bool{
		"k8s.io/kubernetes/pkg/volume/git_repo": true,
		"time/tzdata":                           true,
		"# k8s.io/kubernetes/pkg/volume":        false,
		"pkg/volume/x.go:12:3: undefined: y":    false,
		"go: signal: killed":                    false,
	} {
		require.Equal(t, want, isPackage(line), line)
	}
}
