package engine

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestErrorLine_IsTheCauseOfACommandInAPod(t *testing.T) {
	const end = "command terminated with exit code 3\n"
	require.Equal(t, "psql:a.sql:2: ERROR:  syntax", errorLine("psql:a.sql:2: ERROR:  syntax\nLINE 1: x\n"+end))
	require.Equal(t, "gzip: unexpected end of file", errorLine("gzip: unexpected end of file\n"+end))
}
