package bake

import (
	"archive/tar"
	"bytes"
	"io"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/stretchr/testify/require"
)

// tarOf returns a tar archive with empty files.
func tarOf(t *testing.T, names ...string) []byte {
	t.Helper()
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, name := range names {
		require.NoError(t, w.WriteHeader(&tar.Header{Name: name, Mode: 0o644}))
	}
	require.NoError(t, w.Close())
	return out.Bytes()
}

func TestImagesWithDeletions(t *testing.T) {
	for what, c := range map[string]struct {
		layers [][]string
		want   []string
	}{
		"nothing deleted": {[][]string{{"etc/passwd"}, {"etc/passwd", "usr/bin/redis"}}, nil},
		"a file deleted":  {[][]string{{"etc/motd"}, {"etc/.wh.motd"}}, []string{"app:1"}},
		"a folder emptied": {
			[][]string{{"./usr/share/doc/a"}, {"usr/share/doc/.wh..wh..opq", "usr/share/doc/b"}},
			[]string{"app:1"},
		},
		"a new folder, marked without need": {[][]string{{"usr/bin/sh"}, {"etc/gss/.wh..wh..opq", "etc/gss/mech"}}, nil},
		"a folder emptied two layers up":    {[][]string{{"srv/a"}, {"opt/b"}, {"srv/.wh..wh..opq"}}, []string{"app:1"}},
	} {
		t.Run(what, func(t *testing.T) {
			image, folder := empty.Image, t.TempDir()
			for i, names := range c.layers {
				layer, err := WriteLayer(filepath.Join(folder, strconv.Itoa(i)), func(w io.Writer) error {
					_, err := w.Write(tarOf(t, names...))
					return err
				})
				require.NoError(t, err)
				image, err = mutate.AppendLayers(image, layer)
				require.NoError(t, err)
			}
			archive := filepath.Join(folder, "saved.tar")
			require.NoError(t, tarball.WriteToFile(archive, name.MustParseReference("app:1"), image))

			got, err := ImagesWithDeletions(archive)
			require.NoError(t, err)
			require.Equal(t, c.want, got)
		})
	}
}
