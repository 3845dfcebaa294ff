package initdb

import (
	"archive/tar"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

func TestPending_RunsScriptsWithNewDataOnly(t *testing.T) {
	folder := t.TempDir()
	file := filepath.Join(folder, "seed.sql")
	require.NoError(t, os.WriteFile(file, []byte("DROP TABLE users"), 0o600))
	scripts := Scripts{
		database: project.Database{InitScripts: []string{file}}, record: filepath.Join(folder, "record.json"),
	}
	run, _, err := scripts.Pending()
	require.NoError(t, err)
	require.True(t, run)

	scripts.filled = true // the script was added later
	run, newer, err := scripts.Pending()
	require.NoError(t, err)
	require.False(t, run)
	require.Equal(t, []string{"seed.sql"}, newer)
}

func TestArchive_HasTheFilesOfALinkedFolder(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(folder, "real"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(folder, "real", "seed.sql"), []byte("SELECT 1"), 0o600))
	link := filepath.Join(folder, "initdb")
	require.NoError(t, os.Symlink("real", link))
	scripts := Scripts{database: project.Database{InitFiles: []project.Volume{{Source: link, Target: patroni.InitFolder}}}}
	var out bytes.Buffer
	require.NoError(t, scripts.archive(&out))
	var names []string
	for archive := tar.NewReader(&out); ; {
		header, err := archive.Next()
		if err == io.EOF {
			break
		}
		require.NoError(t, err)
		names = append(names, "/"+header.Name)
	}
	require.Contains(t, names, patroni.InitFolder+"/seed.sql")
}

func TestMovePaths_ReplacesWholePaths(t *testing.T) {
	moved := map[string]string{"/sql": "/new/sql", "/a.sql": "/new/a.sql"}
	require.Equal(t, `psql -f /new/a.sql -f /other/a.sql; for f in /new/sql/*.sql`,
		string(movePaths([]byte(`psql -f /a.sql -f /other/a.sql; for f in /sql/*.sql`), moved)))
}
