// Package support collects what a bug report needs, without secrets.
package support

import (
	"archive/tar"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/mask"
)

// Result names the archive and its files.
type Result struct {
	File  string   `json:"file" mask:"-"`
	Parts []string `json:"parts"`
	// Missing are the parts that could not be read, with the reasons.
	Missing []string `json:"missing,omitempty"`
}

// bundle collects the parts of a support archive. Every secret in them becomes ***.
type bundle struct {
	hide    *mask.Set
	parts   map[string]any
	Result  Result
	created time.Time
}

// newBundle returns an empty archive. Without a name, it is named after the time.
func newBundle(file string, hide *mask.Set) *bundle {
	b := &bundle{hide: hide, parts: map[string]any{}, created: time.Now().UTC()}
	b.Result.File = cmp.Or(file, "pawskind-support-"+b.created.Format("20060102-150405")+".tar.gz")
	return b
}

// add adds a part: bytes as they are, and anything else as YAML.
func (b *bundle) add(name string, read func() (any, error)) {
	content, err := read()
	if err != nil {
		b.Result.Missing = append(b.Result.Missing, fmt.Sprintf("%s: %v", name, err))
		return
	}
	b.parts[name] = content
	b.Result.Parts = append(b.Result.Parts, name)
}

// masked returns the content of a part. Objects are masked before YAML quotes or folds their text.
func (b *bundle) masked(part any) ([]byte, error) {
	switch text := part.(type) {
	case []byte:
		return []byte(b.hide.Text(string(text))), nil
	case parsed:
		return []byte(b.hide.Known(string(text))), nil
	}
	return yaml.Marshal(mask.Apply(b.hide, part).Value())
}

// write writes the archive. Secrets are masked last, when all of them are known.
func (b *bundle) write() error {
	file, err := confined.OpenFile(b.Result.File, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	compressed := gzip.NewWriter(file)
	archive := tar.NewWriter(compressed)
	folder := strings.TrimSuffix(filepath.Base(b.Result.File), ".tar.gz")
	for _, name := range b.Result.Parts {
		var text []byte
		if text, err = b.masked(b.parts[name]); err != nil {
			break
		}
		header := &tar.Header{Name: folder + "/" + name, Mode: 0o600, Size: int64(len(text)), ModTime: b.created}
		if err = archive.WriteHeader(header); err == nil {
			_, err = archive.Write(text)
		}
		if err != nil {
			break
		}
	}
	return errors.Join(err, archive.Close(), compressed.Close(), file.Close())
}
