// Package support collects what a bug report needs, without secrets.
package support

import (
	"archive/tar"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// Result names the archive and its files.
type Result struct {
	File  string   `json:"file"`
	Parts []string `json:"parts"`
	// Missing are the parts that could not be read, with the reasons.
	Missing []string `json:"missing,omitempty"`
}

// bundle collects the parts of a support archive. Every secret in them becomes ***.
type bundle struct {
	masks   *mask.Set
	parts   map[string][]byte
	Result  Result
	created time.Time
}

// newBundle returns an empty archive. Without a name, it is named after the time.
func newBundle(file string) *bundle {
	b := &bundle{masks: mask.New(), parts: map[string][]byte{}, created: time.Now().UTC()}
	b.Result.File = cmp.Or(file, "pawskind-support-"+b.created.Format("20060102-150405")+".tar.gz")
	return b
}

// hideProject masks all values of the project's secrets, whatever their names, and the secrets of its apps.
func (b *bundle) hideProject(secrets map[string]string, apps []project.App) {
	for _, value := range secrets {
		b.masks.Add(value)
	}
	for _, app := range apps {
		for _, variables := range []map[string]string{app.Env, app.BuildArgs} {
			for name, value := range variables {
				b.hide(name, value)
			}
		}
	}
}

// hide masks the secrets in a variable.
func (b *bundle) hide(name, value string) {
	for _, secret := range parity.SecretsIn(name, value) {
		b.masks.Add(secret)
	}
}

// add adds a part: bytes as they are, and anything else as YAML.
func (b *bundle) add(name string, read func() (any, error)) {
	content, err := read()
	text, isText := content.([]byte)
	if err == nil && !isText {
		text, err = yaml.Marshal(content)
	}
	if err != nil {
		b.Result.Missing = append(b.Result.Missing, fmt.Sprintf("%s: %v", name, err))
		return
	}
	b.parts[name] = text
	b.Result.Parts = append(b.Result.Parts, name)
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
		text := b.masks.Text(string(b.parts[name]))
		header := &tar.Header{Name: folder + "/" + name, Mode: 0o600, Size: int64(len(text)), ModTime: b.created}
		if err = archive.WriteHeader(header); err == nil {
			_, err = io.WriteString(archive, text)
		}
		if err != nil {
			break
		}
	}
	return errors.Join(err, archive.Close(), compressed.Close(), file.Close())
}
