package build

import (
	"archive/tar"
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/engine"
)

// files reads the files of an image through a container that never starts.
type files struct {
	engine    *engine.Engine
	container string
}

func (b *Builder) open(ctx context.Context, ref string) (files, error) {
	id, err := b.Engine.Output(ctx, "create", "--network=none", ref, "/none")
	if err != nil {
		return files{}, fmt.Errorf("open image %s: %w", ref, err)
	}
	return files{b.Engine, strings.TrimSpace(string(id))}, nil
}

func (f files) close() { _ = f.engine.Remove(context.Background(), f.container) }

// missingFile matches how Docker and Podman say that a path does not exist.
var missingFile = regexp.MustCompile(`(?i)could not find|could not be found|no such file|does not exist`)

// copy passes a file or folder to use as a tar archive. It returns false if the image does not have it.
func (f files) copy(ctx context.Context, name string, use func(io.Reader) error) (found bool, err error) {
	reader, writer := io.Pipe()
	go func() { writer.CloseWithError(f.engine.Stream(ctx, nil, writer, "cp", f.container+":"+name, "-")) }()
	err = use(reader)
	_, _ = io.Copy(io.Discard, reader) // the engine has to write the end of the archive
	if err != nil && missingFile.MatchString(err.Error()) {
		return false, nil
	}
	return err == nil, err
}

// read returns the content of a file, and nothing if it cannot be read.
func (f files) read(ctx context.Context, name string) string {
	var content []byte
	_, _ = f.copy(ctx, name, func(in io.Reader) error {
		archive := tar.NewReader(in)
		if _, err := archive.Next(); err != nil {
			return err
		}
		var err error
		content, err = io.ReadAll(archive)
		return err
	})
	return string(content)
}
