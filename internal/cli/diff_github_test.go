package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/parity"
)

// A value of staging must not begin a workflow command of its own.
func TestWriteGitHub_EscapesValues(t *testing.T) {
	var out strings.Builder
	writeGitHub(&out, DiffResult{Report: parity.Report{Target: "a,b", Findings: []parity.Finding{{
		Fact: "app.api.env.A", Severity: parity.Critical, Impact: "an impact of 5%\nand more",
		Target: parity.Side{Value: "x\n::set-env name=PATH::/tmp"},
	}}}})
	for line := range strings.Lines(out.String()) {
		require.False(t, strings.HasPrefix(line, "::set-env"), line)
	}
	require.Contains(t, out.String(), "title=Differs from a%2Cb::")
	require.Contains(t, out.String(), "an impact of 5%25%0Aand more")
}
