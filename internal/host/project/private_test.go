package project

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestIsPrivate_LeavesTheUsersFoldersBesideTheData(t *testing.T) {
	c := prepared(t, newMachine(t)+"/shop", nil)
	for _, file := range []string{"other/" + DataMark, "old/paws360/shape.json", "minio/bucket/object"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(c.DataDir, file)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(c.DataDir, file), nil, 0o600))
	}
	for path, want := range map[string]bool{
		".": true, ".snapshots/shop": true, "other": true, "other/paws360": true, "old/paws360": true,
		"minio": false, "minio/bucket": false, "new": false,
	} {
		require.Equal(t, want, IsPrivate(filepath.Join(c.DataDir, path)), path)
	}
}
