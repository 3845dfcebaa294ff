package bake

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/stretchr/testify/require"
)

func TestWriteArchive_IsReproducibleAndSharesLayers(t *testing.T) {
	folder := t.TempDir()
	l, err := WriteLayer(filepath.Join(folder, "layer.tar"), func(w io.Writer) error {
		_, err := w.Write(tarOf(t, "bin/sh"))
		return err
	})
	require.NoError(t, err)
	images := []FlatImage{
		{Ref: "a.example/a:1", Layer: l, Config: v1.Config{User: "7"}}, {Ref: "a.example/b:1", Layer: l},
	}
	write := func(name string) tarball.Manifest {
		file := filepath.Join(folder, name)
		require.NoError(t, WriteArchive(file, images))
		manifest, err := tarball.LoadManifest(func() (io.ReadCloser, error) { return os.Open(file) })
		require.NoError(t, err)
		return manifest
	}

	manifest := write("1.tar")
	require.Equal(t, manifest, write("2.tar"), "the same images have the same IDs")
	require.Equal(t, []string{"a.example/a:1"}, manifest[0].RepoTags)
	require.NotEqual(t, manifest[0].Config, manifest[1].Config)
	require.Equal(t, manifest[0].Layers, manifest[1].Layers)
}
