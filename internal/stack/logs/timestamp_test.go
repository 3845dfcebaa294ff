package logs

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParseLine(t *testing.T) {
	line := ParseLine("2026-01-02T03:04:05.123456789Z hello there")
	require.Equal(t, "hello there", line.Text)
	require.Equal(t, 2026, line.Time.Year())
	require.Equal(t, "no time", ParseLine("no time").Text)
}
