package shell

import (
	"io"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

const statement = "SELECT 1"

func requireAttachedWhole(t *testing.T, in *os.File) {
	t.Helper()
	require.Equal(t, []string{"-i"}, inputFlags(in, os.Stdout))
	content, err := io.ReadAll(in)
	require.NoError(t, err)
	require.Equal(t, statement, string(content))
}

func TestInputFlags_AttachAFileUnlessItIsEmpty(t *testing.T) {
	open := func(name string) *os.File {
		file, err := os.Open(name)
		require.NoError(t, err)
		t.Cleanup(func() { _ = file.Close() })
		return file
	}
	require.Empty(t, inputFlags(open(os.DevNull), os.Stdout))

	script := filepath.Join(t.TempDir(), "script.sql")
	require.NoError(t, os.WriteFile(script, nil, 0o600))
	require.Empty(t, inputFlags(open(script), os.Stdout))
	require.NoError(t, os.WriteFile(script, []byte(statement), 0o600))
	requireAttachedWhole(t, open(script))
}

func TestInputFlags_AttachAPipeUntilItHasEnded(t *testing.T) {
	in, writer, err := os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { _ = in.Close() })
	require.Equal(t, []string{"-i"}, inputFlags(in, os.Stdout), "the input can still come")

	_, err = writer.WriteString(statement)
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	requireAttachedWhole(t, in)
	if runtime.GOOS == "linux" {
		require.Empty(t, inputFlags(in, os.Stdout))
	}
}
