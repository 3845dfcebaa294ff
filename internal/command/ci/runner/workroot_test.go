package runner

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNewWorkRoot_ReusesTheFolderOfTheRepository(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	first, err := newWorkRoot("/repo")
	require.NoError(t, err)
	job, err := first.job("lint")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(job, "left"), nil, 0o600))

	beside, err := newWorkRoot("/repo")
	require.NoError(t, err)
	require.NotEqual(t, first.folder, beside.folder, "a concurrent run has its own folder")
	require.NoError(t, beside.release())
	require.NoDirExists(t, beside.folder)

	require.NoError(t, first.release())
	require.NoDirExists(t, job)
	next, err := newWorkRoot("/repo")
	require.NoError(t, err)
	again, err := next.job("lint")
	require.NoError(t, err)
	require.Equal(t, job, again)
	require.NoFileExists(t, filepath.Join(again, "left"))
	require.NoError(t, next.release())
}

func TestNewWorkRoot_RefusesFoldersOpenToOthers(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	first, err := newWorkRoot("/repo")
	require.NoError(t, err)
	require.NoError(t, first.release())
	require.NoError(t, os.Chmod(first.folder, 0o777)) //nolint:gosec // the test needs an unsafe mode
	other, err := newWorkRoot("/repo")
	require.NoError(t, err)
	require.NotEqual(t, first.folder, other.folder)
	require.NoError(t, other.release())
}

func TestDiscard_FreesTheFolderAtOnce(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	r, err := New(Options{Repo: "/repo", State: t.TempDir()})
	require.NoError(t, err)
	job, err := r.workRoot.job("lint")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(job, "left"), nil, 0o600))
	r.discard(job)
	again, err := r.workRoot.job("lint")
	require.NoError(t, err)
	require.Equal(t, job, again)
	require.NoFileExists(t, filepath.Join(again, "left"))
	require.NoError(t, r.Close())
	left, err := os.ReadDir(r.workRoot.folder)
	require.NoError(t, err)
	require.Len(t, left, 1, "the lock stays")
}
