package images

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPublished(t *testing.T) {
	root := t.TempDir()
	refs, err := published(root)
	require.NoError(t, err)
	require.Empty(t, refs, "a checkout has no list")

	write(t, filepath.Join(root, publishedFile), `{"images": [{
		"name": "etcd", "ref": "pawskind.invalid/etcd:12ab", "published": "ghcr.io/me/etcd@sha256:34cd"}]}`, 0o644)
	refs, err = published(root)
	require.NoError(t, err)
	require.Equal(t, map[string]string{"pawskind.invalid/etcd:12ab": "ghcr.io/me/etcd@sha256:34cd"}, refs)

	write(t, filepath.Join(root, publishedFile), `{"images": `, 0o644)
	_, err = published(root)
	require.ErrorContains(t, err, "images/published.json")
}
