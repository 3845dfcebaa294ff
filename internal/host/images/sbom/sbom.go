// Package sbom lists the software in a container image: packages of Debian, conda, npm and PyPI, Go
// modules, and Maven artifacts. It writes the list as a CycloneDX document.
package sbom

import (
	"archive/tar"
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
)

// Kinds of packages, named like the types of package URLs. Source:
// https://github.com/package-url/purl-spec, PURL-TYPES.
const (
	Debian  = "deb"
	Conda   = "conda"
	Go      = "golang"
	NPM     = "npm"
	Maven   = "maven"
	PyPI    = "pypi"
	Unknown = "generic"
)

// Package is one package in an image.
type Package struct {
	// Kind is one of the constants of this package.
	Kind string
	// Group is Maven's group or npm's scope. It may be empty.
	Group string
	Name  string
	// Version is empty if the image does not contain it, as for a program built from a checkout.
	Version string
	// Arch is the architecture of a Debian package.
	Arch string
	// Source is Debian's source package with its version, such as glibc@2.41-12. Debian's advisories
	// use this name. It is empty if it equals the package's name.
	Source string
	// Licenses are names or SPDX expressions, if the image contains them.
	Licenses []string
	// Path is the file in the image that lists the package.
	Path string
}

// System is the distribution of the image. It may be empty.
type System struct{ ID, Version string }

// Contents lists the software in an image.
type Contents struct {
	System   System
	Packages []Package
}

// maxFileSize limits how much of a file is read. It is larger than the largest program.
const maxFileSize = 512 << 20

// Read reads a tar archive with all files of an image. Packages are sorted by kind, name and
// version, without duplicates.
func Read(root io.Reader) (Contents, error) {
	var found Contents
	files := tar.NewReader(root)
	for {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			found.Packages = deduplicate(found.Packages)
			return found, nil
		}
		if err != nil {
			return found, fmt.Errorf("read the image's files: %w", err)
		}
		name := path.Clean("/" + header.Name)
		read := readerFor(name, header)
		if read == nil {
			continue
		}
		content, err := io.ReadAll(io.LimitReader(files, maxFileSize))
		if err != nil {
			return found, fmt.Errorf("read %s of the image: %w", name, err)
		}
		if err := read(&found, name, content); err != nil {
			return found, fmt.Errorf("read %s of the image: %w", name, err)
		}
	}
}

// reader adds the packages that a file lists.
type reader func(found *Contents, name string, content []byte) error

// readerFor returns the reader for a file, or nil if the file lists no packages.
func readerFor(name string, header *tar.Header) reader {
	if header.Typeflag != tar.TypeReg || header.Size == 0 {
		return nil
	}
	base := path.Base(name)
	switch {
	case name == "/etc/os-release" || name == "/usr/lib/os-release":
		return readRelease
	case name == "/var/lib/dpkg/status", path.Dir(name) == "/var/lib/dpkg/status.d", name == "/opt/pawskind/dpkg-status":
		return readDebian
	case path.Base(path.Dir(name)) == "conda-meta" && path.Ext(base) == ".json":
		return readConda
	case base == ".package-lock.json" || base == "package-lock.json":
		return readLock
	case base == "package.json" && strings.Contains(name, "/node_modules/"):
		return readModule
	case base == "INSTALLER" && path.Ext(path.Dir(name)) == ".dist-info":
		return readPython
	case strings.HasSuffix(base, ".cdx.json"):
		return readDocument
	case path.Ext(base) == ".jar":
		return readArchive
	case header.FileInfo().Mode()&0o111 != 0:
		return readProgram
	}
	return nil
}

// key identifies a package.
func (p Package) key() string {
	return strings.Join([]string{p.Kind, p.Group, p.Name, p.Version, p.Arch}, "\x00")
}

// deduplicate sorts the packages and removes duplicates. It also removes a package that is known
// only by its file name if another file describes it.
func deduplicate(packages []Package) []Package {
	known := map[string]bool{}
	for _, p := range packages {
		if p.Kind == Maven {
			known[p.Name+"@"+p.Version] = true
		}
	}
	packages = slices.DeleteFunc(packages, func(p Package) bool {
		return p.Kind == Unknown && known[p.Name+"@"+p.Version]
	})
	slices.SortStableFunc(packages, func(a, b Package) int {
		return cmp.Or(strings.Compare(a.key(), b.key()), len(b.Licenses)-len(a.Licenses), strings.Compare(a.Path, b.Path))
	})
	return slices.CompactFunc(packages, func(a, b Package) bool { return a.key() == b.key() })
}
