package bake

import (
	"archive/tar"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"github.com/paws360/pawskind/internal/host/engine"
)

// FixedTime is the modification time of all files and images of a node, so that the same inputs
// produce the same image.
var FixedTime = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// FlatImage is an image with a single layer.
type FlatImage struct {
	Ref    string
	Config v1.Config
	Layer  Layer
	// Architecture is that of this machine if it is empty.
	Architecture string
}

// Save writes an archive of the engine's images. The file appears only when it is complete.
func Save(ctx context.Context, e *engine.Engine, file string, refs ...string) error {
	out, err := os.Create(file + ".new")
	if err != nil {
		return err
	}
	if err := errors.Join(e.Save(ctx, out, refs...), out.Close()); err != nil {
		return err
	}
	return os.Rename(out.Name(), file)
}

// WriteArchive writes a Docker archive of images. It contains shared layers only once.
func WriteArchive(file string, images []FlatImage) error {
	all := map[name.Reference]v1.Image{}
	for _, flat := range images {
		ref, err := name.NewTag(flat.Ref)
		if err != nil {
			return err
		}
		if all[ref], err = flat.image(); err != nil {
			return fmt.Errorf("describe image %s: %w", flat.Ref, err)
		}
	}
	return tarball.MultiRefWriteToFile(file, all)
}

func (f FlatImage) image() (v1.Image, error) {
	created := v1.Time{Time: FixedTime}
	base, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{
		Created: created, Architecture: cmp.Or(f.Architecture, runtime.GOARCH), OS: "linux",
		Config: f.Config, RootFS: v1.RootFS{Type: "layers"},
	})
	if err != nil {
		return nil, err
	}
	history := v1.History{Created: created, CreatedBy: "pawskind " + f.Ref}
	return mutate.Append(base, mutate.Addendum{Layer: f.Layer, History: history})
}

// AddFile adds a program to a tar archive.
func AddFile(w *tar.Writer, from, name string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	info, err := in.Stat()
	if err != nil {
		return err
	}
	if err := w.WriteHeader(&tar.Header{Name: name, Mode: 0o755, Size: info.Size(), ModTime: FixedTime}); err != nil {
		return err
	}
	_, err = io.Copy(w, in)
	return err
}
