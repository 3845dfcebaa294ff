package release

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func pack(t *testing.T, name string) []byte {
	t.Helper()
	var b bytes.Buffer
	compressed := gzip.NewWriter(&b)
	w := tar.NewWriter(compressed)
	require.NoError(t, w.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: 2, Typeflag: tar.TypeReg}))
	_, err := w.Write([]byte("hi"))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	require.NoError(t, compressed.Close())
	return b.Bytes()
}

func create(t *testing.T, name, folder string) error {
	t.Helper()
	return createOnce(folder, func(folder string) error { return unpack(pack(t, name), folder) })
}

func TestCreateOnce(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "releases", "1")
	require.NoError(t, create(t, "hack/build.sh", folder))
	script := filepath.Join(folder, "hack/build.sh")
	info, err := os.Stat(script)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o755), info.Mode().Perm())

	require.NoError(t, os.Remove(script))
	require.NoError(t, create(t, "hack/build.sh", folder))
	require.NoFileExists(t, script, "an existing folder is complete and is not touched")
}

func TestCreateOnce_LeavesNothingAfterAnError(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "releases", "1")
	require.Error(t, create(t, "../outside", folder))
	entries, err := os.ReadDir(filepath.Dir(folder))
	require.NoError(t, err)
	require.Empty(t, entries)
}

func TestCopyModule_MakesScriptsExecutable(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, copyModule(fstest.MapFS{
		"hack/build.sh": {Data: []byte("#!/bin/sh\n"), Mode: 0o444},
		"go.mod":        {Data: []byte("module x\n"), Mode: 0o444},
	}, folder))
	for name, want := range map[string]os.FileMode{"hack/build.sh": 0o755, "go.mod": 0o644} {
		info, err := os.Stat(filepath.Join(folder, name))
		require.NoError(t, err)
		require.Equal(t, want, info.Mode().Perm(), name)
	}
}
