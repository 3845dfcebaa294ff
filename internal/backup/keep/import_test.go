package keep

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/backup"
)

func TestMainDatabase(t *testing.T) {
	full := func(names ...string) (list []backup.Database) {
		for _, name := range append(names, "postgres") {
			list = append(list, backup.Database{Name: name})
			if name != "postgres" {
				list[len(list)-1].Tables = []backup.Table{{Name: "public.t"}}
			}
		}
		return list
	}
	for _, test := range []struct {
		databases []backup.Database
		want      string
		problem   string
	}{
		{full(importedDatabase), importedDatabase, ""},
		{full("theirs"), "theirs", ""},
		{full("theirs", "shop"), "shop", ""},
		{full("a", "b"), "", "it has the databases a, b, and none is called shop"},
		{full(), "", "it has no tables"},
	} {
		name, err := mainDatabase(test.databases, "shop")
		require.Equal(t, test.want, name)
		if test.problem != "" {
			require.ErrorContains(t, err, test.problem)
		}
	}
}

func TestUncompressed(t *testing.T) {
	var zipped bytes.Buffer
	writer := gzip.NewWriter(&zipped)
	_, err := writer.Write([]byte("SELECT 1;"))
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	for _, in := range []io.Reader{&zipped, bytes.NewBufferString("SELECT 1;")} {
		content, err := uncompressed(in)
		require.NoError(t, err)
		text, err := io.ReadAll(content)
		require.NoError(t, err)
		require.Equal(t, "SELECT 1;", string(text))
	}
}

func TestSizeOf_IsThatWithoutCompression(t *testing.T) {
	var compressed bytes.Buffer
	out := gzip.NewWriter(&compressed)
	_, err := out.Write(make([]byte, 1<<20))
	require.NoError(t, err)
	require.NoError(t, out.Close())
	for want, content := range map[int64][]byte{
		1 << 20: compressed.Bytes(), 9: []byte("SELECT 1;"), 0: nil, 2: gzipStart,
	} {
		path := filepath.Join(t.TempDir(), "dump")
		require.NoError(t, os.WriteFile(path, content, 0o600))
		file, err := os.Open(path)
		require.NoError(t, err)
		size, err := sizeOf(file)
		require.NoError(t, err)
		require.Equal(t, want, size)
		require.NoError(t, file.Close())
	}
}
