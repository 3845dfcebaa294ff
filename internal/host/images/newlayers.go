package images

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/distribution/reference"
	"github.com/docker/go-units"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/partial"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"github.com/paws360/pawskind/internal/host/confined"
)

// loadNewLayers loads an image into a node without the layers that the node has from other images. It reports false if
// that is not possible or not worth it: the node has less than half of the image, or the engine's archive is not as
// expected.
func (b *Builder) loadNewLayers(ctx context.Context, to destination, ref string) bool {
	known := b.knownLayers(ctx, to.content, ref)
	if len(known) == 0 {
		return false
	}
	// The engine writes the list of layers last, so the archive has to be read twice.
	file, err := confined.CreateTemp("", "pawskind-image-")
	if err != nil {
		return false
	}
	defer func() { _, _ = file.Close(), confined.Remove(file.Name()) }()
	if err := b.Engine.Save(ctx, file, ref); err != nil {
		return false
	}
	name, err := reference.ParseDockerRef(ref) // the kubelet looks for the full name
	if err != nil {
		return false
	}
	return b.importImages(ctx, to, func(out io.Writer) error {
		return writeNewLayers(out, file.Name(), name.String(), known)
	}) == nil
}

// knownLayers returns the digests of an image's layers that a node has, if they are at least half of the image. A
// smaller part costs more time than it saves, because an archive that is read twice cannot be loaded while it is
// written.
func (b *Builder) knownLayers(ctx context.Context, sizes map[string]int64, ref string) []string {
	var image struct {
		Size   int64
		RootFS struct{ Layers []string }
	}
	out, err := b.Engine.Output(ctx, "image", "inspect", "--format", "{{json .}}", ref)
	if err != nil || json.Unmarshal(out, &image) != nil {
		return nil
	}
	known := slices.DeleteFunc(image.RootFS.Layers, func(layer string) bool { return sizes[layer] == 0 })
	var bytes int64
	for _, layer := range known {
		bytes += sizes[layer]
	}
	if 2*bytes < image.Size {
		return nil
	}
	return known
}

// contentSizes returns the bytes of each digest in the output of 'ctr content ls', which names sizes such as 45.2MB.
func contentSizes(table string) map[string]int64 {
	sizes := map[string]int64{}
	for line := range strings.Lines(table) {
		if words := strings.Fields(line); len(words) > 1 {
			if size, err := units.FromHumanSize(words[1]); err == nil { // it is not the table's head
				sizes[words[0]] = size
			}
		}
	}
	return sizes
}

// writeNewLayers writes the image of an engine's archive in the OCI format, without the known layers.
func writeNewLayers(out io.Writer, archive, ref string, known []string) error {
	image, err := tarball.ImageFromPath(archive, nil)
	if err != nil {
		return err
	}
	config, err := image.RawConfigFile()
	if err != nil {
		return err
	}
	layers, err := image.Layers()
	if err != nil {
		return err
	}
	w := ociWriter{tar.NewWriter(out)}
	manifest := v1.Manifest{SchemaVersion: 2}
	if manifest.Config, err = w.blob(types.OCIConfigJSON, config); err != nil {
		return err
	}
	written := slices.Clone(known)
	for _, layer := range layers {
		d, err := uncompressed(layer)
		if err != nil {
			return err
		}
		manifest.Layers = append(manifest.Layers, d)
		if slices.Contains(written, d.Digest.String()) {
			continue
		}
		written = append(written, d.Digest.String())
		if err := w.layer(d, layer); err != nil {
			return err
		}
	}
	return w.finish(manifest, ref)
}

// uncompressed describes a layer as nodes store it.
func uncompressed(layer v1.Layer) (v1.Descriptor, error) {
	digest, err := layer.DiffID()
	if err != nil {
		return v1.Descriptor{}, err
	}
	size, err := partial.UncompressedSize(layer)
	return v1.Descriptor{MediaType: types.OCIUncompressedLayer, Digest: digest, Size: size}, err
}

// ociWriter writes an archive in the OCI format. go-containerregistry writes this format only into folders, and with
// all layers.
type ociWriter struct{ *tar.Writer }

func (w ociWriter) file(name string, size int64, content io.Reader) error {
	if err := w.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: size}); err != nil {
		return err
	}
	_, err := io.Copy(w, content)
	return err
}

func (w ociWriter) layer(d v1.Descriptor, layer v1.Layer) error {
	content, err := layer.Uncompressed()
	if err != nil {
		return err
	}
	return errors.Join(w.file("blobs/sha256/"+d.Digest.Hex, d.Size, content), content.Close())
}

func (w ociWriter) blob(kind types.MediaType, content []byte) (v1.Descriptor, error) {
	digest, size, err := v1.SHA256(bytes.NewReader(content))
	if err != nil {
		return v1.Descriptor{}, err
	}
	return v1.Descriptor{MediaType: kind, Digest: digest, Size: size},
		w.file("blobs/sha256/"+digest.Hex, size, bytes.NewReader(content))
}

// finish writes the files that lead to the image.
func (w ociWriter) finish(image v1.Manifest, ref string) error {
	text, err := json.Marshal(image)
	if err != nil {
		return err
	}
	manifest, err := w.blob(types.OCIManifestSchema1, text)
	if err != nil {
		return err
	}
	manifest.Annotations = map[string]string{"io.containerd.image.name": ref}
	index, err := json.Marshal(v1.IndexManifest{SchemaVersion: 2, Manifests: []v1.Descriptor{manifest}})
	if err != nil {
		return err
	}
	const layout = `{"imageLayoutVersion": "1.0.0"}`
	return errors.Join(
		w.file("oci-layout", int64(len(layout)), strings.NewReader(layout)),
		w.file("index.json", int64(len(index)), bytes.NewReader(index)),
		w.Close(),
	)
}
