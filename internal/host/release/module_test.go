package release

import (
	"flag"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/paws360/pawskind/internal/host/images"
)

// An installed program could not build an image whose program it lacks.
func TestClusterPrograms_AreThoseOfTheImages(t *testing.T) {
	script, err := os.ReadFile("../../../hack/release/build.sh")
	require.NoError(t, err)
	for _, image := range images.Catalogue() {
		for _, file := range image.Only {
			if strings.HasPrefix(file, "bin/") {
				program := "./cmd/" + path.Base(file)
				require.Contains(t, clusterPrograms, program, image.Name)
				require.Contains(t, string(script), program, image.Name)
			}
		}
	}
}

var update = flag.Bool("update", false, "write the archive of the node image's modules")

// A program from 'go install' builds the node image from this archive.
func TestNodeModules_AreCurrent(t *testing.T) {
	const root = "../../.."
	files, err := filepath.Glob(filepath.Join(root, "internal/host/noregistry/node/modules/*/*"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	archive := &txtar.Archive{Comment: []byte("Written by hack/modules.sh. Do not edit it.\n")}
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		name, err := filepath.Rel(root, file)
		require.NoError(t, err)
		archive.Files = append(archive.Files, txtar.File{Name: name, Data: content})
	}
	want, file := txtar.Format(archive), filepath.Join(root, nodeModules)
	if *update {
		require.NoError(t, os.WriteFile(file, want, 0o644))
	}
	have, err := os.ReadFile(file)
	require.NoError(t, err)
	require.True(t, string(want) == string(have), "run go test ./internal/host/release -update")

	folder := t.TempDir()
	require.NoError(t, unpackText(file, folder))
	for _, one := range archive.Files {
		got, err := os.ReadFile(filepath.Join(folder, one.Name))
		require.NoError(t, err)
		require.Equal(t, string(one.Data), string(got), one.Name)
	}
}
