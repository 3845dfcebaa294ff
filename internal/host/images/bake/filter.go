package bake

import (
	"archive/tar"
	"errors"
	"io"
)

// Filter copies the entries of a tar archive for which keep returns true.
func Filter(out io.Writer, in io.Reader, keep func(*tar.Header) bool) error {
	reader, writer := tar.NewReader(in), tar.NewWriter(out)
	for {
		header, err := reader.Next()
		if errors.Is(err, io.EOF) {
			if _, err := io.Copy(io.Discard, in); err != nil { // the source can fail after its last entry
				return err
			}
			return writer.Close()
		}
		if err != nil {
			return err
		}
		if !keep(header) {
			continue
		}
		if err := writer.WriteHeader(header); err != nil {
			return err
		}
		if _, err := io.Copy(writer, reader); err != nil {
			return err
		}
	}
}
