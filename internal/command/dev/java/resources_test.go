package java

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCopyResources_RemovesDeletedAndKeepsFilteredFiles(t *testing.T) {
	m := Module{Folder: t.TempDir()}
	write := func(folder, name, text string) {
		path := filepath.Join(folder, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	}
	write(m.Resources(), "application.yml", "version: @project.version@")
	write(m.Classes(), "application.yml", "version: 1.0")
	write(m.Resources(), "db/migration/V3__a.sql", "SELECT 1")
	known, err := m.copyResources(t.Context(), nil)
	require.NoError(t, err)
	require.FileExists(t, filepath.Join(m.Classes(), "db/migration/V3__a.sql"))

	require.NoError(
		t,
		os.Rename(
			filepath.Join(m.Resources(), "db/migration/V3__a.sql"),
			filepath.Join(m.Resources(), "db/migration/V4__a.sql"),
		),
	)
	_, err = m.copyResources(t.Context(), known)
	require.NoError(t, err)
	require.NoFileExists(t, filepath.Join(m.Classes(), "db/migration/V3__a.sql"))
	require.FileExists(t, filepath.Join(m.Classes(), "db/migration/V4__a.sql"))
	content, err := os.ReadFile(filepath.Join(m.Classes(), "application.yml"))
	require.NoError(t, err)
	require.Equal(t, "version: 1.0", string(content), "Maven has replaced the version")
}
