package bake

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// ImagesWithDeletions returns the images of a Docker archive with a layer that deletes files of the
// layers below it. Such a layer cannot be unpacked into a node image.
func ImagesWithDeletions(archive string) ([]string, error) {
	manifest, err := tarball.LoadManifest(func() (io.ReadCloser, error) { return os.Open(archive) })
	if err != nil {
		return nil, err
	}
	var names []string
	read := map[v1.Hash]*layerFacts{}
	for _, saved := range manifest {
		if len(saved.RepoTags) == 0 {
			continue
		}
		stack, err := readLayers(archive, saved.RepoTags[0], read)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", saved.RepoTags[0], err)
		}
		if deletes(stack) {
			names = append(names, saved.RepoTags...)
		}
	}
	return names, nil
}

// readLayers returns the layers of an image, from the bottom up. Images share layers, so it keeps what it has read.
func readLayers(archive, ref string, read map[v1.Hash]*layerFacts) ([]*layerFacts, error) {
	tag, err := name.NewTag(ref)
	if err != nil {
		return nil, err
	}
	image, err := tarball.ImageFromPath(archive, &tag)
	if err != nil {
		return nil, err
	}
	layers, err := image.Layers()
	if err != nil {
		return nil, err
	}
	var stack []*layerFacts
	for _, layer := range layers {
		id, err := layer.DiffID()
		if err != nil {
			return nil, err
		}
		if read[id] == nil {
			content, err := layer.Uncompressed()
			if err != nil {
				return nil, err
			}
			read[id], err = readLayer(tar.NewReader(content))
			if err := errors.Join(err, content.Close()); err != nil {
				return nil, err
			}
		}
		stack = append(stack, read[id])
	}
	return stack, nil
}

// layerFacts describes the deletions in a layer.
type layerFacts struct {
	deletes bool            // the layer deletes a file by name
	opaque  []string        // folders whose content in lower layers is hidden
	parents map[string]bool // folders that contain something in this layer
}

// deletes reports whether a layer of a stack deletes files of lower layers. Engines may also mark a
// new folder as opaque, which deletes nothing. The stack is sorted from the bottom up.
func deletes(stack []*layerFacts) bool {
	below := map[string]bool{}
	for _, l := range stack {
		if l.deletes || slices.ContainsFunc(l.opaque, func(folder string) bool { return below[folder] }) {
			return true
		}
		maps.Copy(below, l.parents)
	}
	return false
}

// readLayer reads the file names of a layer. A file that is not a tar archive counts as an empty
// layer.
func readLayer(r *tar.Reader) (*layerFacts, error) {
	facts := &layerFacts{parents: map[string]bool{}}
	for {
		header, err := r.Next()
		if errors.Is(err, io.EOF) || errors.Is(err, tar.ErrHeader) || errors.Is(err, io.ErrUnexpectedEOF) {
			return facts, nil
		}
		if err != nil {
			return nil, err
		}
		folder, name := filepath.Split(filepath.Clean(header.Name))
		folder = filepath.Clean(folder)
		switch {
		case name == ".wh..wh..opq":
			facts.opaque = append(facts.opaque, folder)
		case strings.HasPrefix(name, ".wh."):
			facts.deletes = true
		default:
			facts.parents[folder] = true
		}
	}
}
