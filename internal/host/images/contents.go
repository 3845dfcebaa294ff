package images

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/images/sbom"
	"github.com/paws360/pawskind/internal/problem"
)

// SBOM lists the software in an image.
type SBOM struct {
	Name string `json:"name"`
	Ref  string `json:"ref"`
	// Document is the CycloneDX document (https://cyclonedx.org/schema/bom-1.6.schema.json).
	Document any `json:"document"`
	// File is where the document was written. It may be empty.
	File string `json:"file,omitempty"`

	Contents sbom.Contents `json:"-"`
}

// SBOM lists the software in an image of the engine. If folder is set, it writes the document there.
func (b *Builder) SBOM(ctx context.Context, image Status, folder string) (SBOM, error) {
	b.Progress.Show(-1, "listing the contents of image %s", image.Name)
	reader, writer := io.Pipe()
	go func() { writer.CloseWithError(b.Engine.Export(ctx, writer, image.Ref)) }()
	contents, err := sbom.Read(reader)
	// The engine has to write the rest of the archive.
	_, _ = io.Copy(io.Discard, reader)
	if err != nil {
		err = fmt.Errorf("read the contents of image %s: %w", image.Name, err)
		return SBOM{}, problem.New(problem.ImageUnavailable, "the image %s cannot be read", image.Name).Because(err)
	}
	document, err := sbom.Document(sbom.Image{Ref: image.Ref, ID: image.ID, Built: image.Created}, contents)
	if err != nil {
		return SBOM{}, err
	}
	s := SBOM{Name: image.Name, Ref: image.Ref, Document: json.RawMessage(document), Contents: contents}
	if folder != "" {
		s.File, err = writeDocument(folder, image.Name, document)
	}
	return s, err
}

func writeDocument(folder, name string, document []byte) (string, error) {
	file := filepath.Join(folder, name+".cdx.json")
	err := confined.MkdirAll(folder, 0o755)
	if err == nil {
		err = confined.WriteFile(file, document, 0o644)
	}
	if err != nil {
		return "", problem.New(problem.FileFailed, "cannot write %s", file).Because(err)
	}
	return file, nil
}
