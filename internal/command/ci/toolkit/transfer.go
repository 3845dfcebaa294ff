package toolkit

import (
	"archive/zip"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"

	"github.com/paws360/pawskind/internal/command/ci/tree"
	"github.com/paws360/pawskind/internal/host/confined"
)

// upload is the folder of an unfinished artifact. It has the blocks and, once the client has sent their order, the
// complete archive.
type upload string

func (u upload) whole() string { return filepath.Join(string(u), "whole") }

// block returns the file of a block. The client chooses the id.
func (u upload) block(id string) string { return filepath.Join(string(u), fmt.Sprintf("block-%x", id)) }

// put receives a part of an upload with the protocol of Azure Blob Storage: a block, the list of
// blocks, or the whole content.
func (u upload) put(w http.ResponseWriter, r *http.Request) {
	disk, err := tree.Open(string(u))
	if err != nil { // the upload has ended
		http.NotFound(w, r)
		return
	}
	defer disk.Close()
	switch r.URL.Query().Get("comp") {
	case "block":
		err = disk.Write(u.block(r.URL.Query().Get("blockid")), r.Body, 0o600)
	case "blocklist":
		err = u.assemble(r.Body)
	default:
		err = disk.Write(u.whole(), r.Body, 0o600)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.WriteHeader(http.StatusCreated)
}

// assemble joins the blocks in the order of the list.
func (u upload) assemble(list io.Reader) (err error) {
	var blocks struct{ Latest []string }
	if err := xml.NewDecoder(io.LimitReader(list, 64<<20)).Decode(&blocks); err != nil {
		return err
	}
	whole, err := confined.Create(u.whole())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, whole.Close()) }()
	for _, id := range blocks.Latest {
		block, err := confined.Open(u.block(id))
		if err != nil {
			return err
		}
		_, err = io.Copy(whole, block)
		if err := errors.Join(err, block.Close(), confined.Remove(block.Name())); err != nil {
			return err
		}
	}
	return nil
}

// unpack writes the files of the archive to a folder.
func (u upload) unpack(folder string) error {
	archive, err := zip.OpenReader(u.whole())
	if err != nil {
		return err
	}
	defer func() { _ = archive.Close() }()
	disk, err := tree.Open(folder)
	if err != nil {
		return err
	}
	defer disk.Close()
	for _, f := range archive.File {
		if !filepath.IsLocal(f.Name) {
			return fmt.Errorf("%q leads out of the artifact", f.Name)
		}
		if err := extract(f, disk, filepath.Join(folder, f.Name)); err != nil {
			return err
		}
	}
	return confined.Chmod(folder, 0o755)
}

// extract writes one entry of an archive. As on GitHub, it keeps no permissions and no links.
func extract(f *zip.File, disk tree.Disk, to string) error {
	if f.FileInfo().IsDir() {
		return confined.MkdirAll(to, 0o755)
	}
	content, err := f.Open()
	if err != nil {
		return err
	}
	return errors.Join(disk.Write(to, content, 0o666), content.Close())
}

// download returns a handler that sends an artifact as a ZIP archive.
func download(folder string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/zip")
		w.Header().Set("Content-Disposition", fmt.Sprintf("attachment; filename=%q", filepath.Base(folder)+".zip"))
		archive := zip.NewWriter(w)
		if errors.Join(archive.AddFS(os.DirFS(folder)), archive.Close()) != nil {
			panic(http.ErrAbortHandler) // the response has begun: only an aborted connection can signal the error
		}
	}
}
