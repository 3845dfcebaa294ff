package images

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// An image is written without the layers that a node has. A layer that occurs twice is written once.
func TestWriteNewLayers_OmitsKnownLayers(t *testing.T) {
	known, added := strings.Repeat("a", 64), strings.Repeat("b", 64)
	config := fmt.Sprintf(`{"rootfs": {"diff_ids": ["sha256:%s", "sha256:%s", "sha256:%[2]s"]}}`, known, added)
	file, err := os.Create(filepath.Join(t.TempDir(), "saved.tar"))
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	w := tar.NewWriter(file)
	for _, entry := range []struct{ name, content, link string }{
		{name: "1/layer.tar", content: "the base"},
		{name: "2/layer.tar", content: "new"},
		{name: "3/layer.tar", link: "../2/layer.tar"},
		{name: "c.json", content: config},
		{name: "manifest.json", content: `[{"Config": "c.json", "Layers": ["1/layer.tar", "2/layer.tar", "3/layer.tar"]}]`},
	} {
		header := &tar.Header{Name: entry.name, Size: int64(len(entry.content)), Mode: 0o644}
		if entry.link != "" {
			header.Typeflag, header.Linkname = tar.TypeSymlink, entry.link
		}
		require.NoError(t, w.WriteHeader(header))
		_, err := io.WriteString(w, entry.content)
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())

	var out bytes.Buffer
	require.NoError(t, writeNewLayers(&out, file.Name(), "shop/api:1", []string{"sha256:" + known}))

	found := map[string]string{}
	for r := tar.NewReader(&out); ; {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		content, err := io.ReadAll(r)
		require.NoError(t, err)
		require.NotContains(t, found, header.Name)
		found[header.Name] = string(content)
	}
	require.Equal(t, "new", found["blobs/sha256/"+added])
	require.NotContains(t, found, "blobs/sha256/"+known)
	require.Len(t, found, 5, "the layer, the configuration, the manifest and two files of the format")
	require.Contains(t, found["index.json"], `"io.containerd.image.name":"shop/api:1"`)
}

func TestContentSizes(t *testing.T) {
	require.Equal(t, map[string]int64{"sha256:a": 45490000, "sha256:b": 2012}, contentSizes(
		"DIGEST\tSIZE\tAGE\tLABELS\nsha256:a\t45.49MB\t4 minutes\t-\nsha256:b\t2.012kB\tAbout a minute\t-\n"))
}
