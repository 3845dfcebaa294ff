package bake

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Layer is a tar file as a layer that is not compressed, which would take longer than it saves.
type Layer struct {
	file   string
	digest v1.Hash
	size   int64
}

// WriteLayer writes a layer to a file and returns it with its digest.
func WriteLayer(file string, write func(io.Writer) error) (Layer, error) {
	out, err := os.Create(file)
	if err != nil {
		return Layer{}, err
	}
	defer func() { _ = out.Close() }()
	sum := sha256.New()
	if err := write(io.MultiWriter(out, sum)); err != nil {
		return Layer{}, err
	}
	info, err := out.Stat()
	if err != nil {
		return Layer{}, err
	}
	return Layer{file, v1.Hash{Algorithm: "sha256", Hex: hex.EncodeToString(sum.Sum(nil))}, info.Size()}, out.Close()
}

// Digest returns the hash of the file.
func (l Layer) Digest() (v1.Hash, error) { return l.digest, nil }

// DiffID returns the same.
func (l Layer) DiffID() (v1.Hash, error) { return l.digest, nil }

// Compressed returns the file.
func (l Layer) Compressed() (io.ReadCloser, error) { return os.Open(l.file) }

// Uncompressed returns the same.
func (l Layer) Uncompressed() (io.ReadCloser, error) { return os.Open(l.file) }

// Size returns the bytes of the file.
func (l Layer) Size() (int64, error) { return l.size, nil }

// MediaType returns the type of a tar file.
func (l Layer) MediaType() (types.MediaType, error) { return types.DockerUncompressedLayer, nil }
