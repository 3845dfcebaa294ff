package build

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/noregistry"
)

// standIn returns the image that can replace a base image for the build of these sources. The arguments NODE and
// COMPILERS of its Dockerfile are chosen here, the others by the stand-in.
func standIn(ref string, sources images.Image) (images.Image, bool) {
	found, ok := noregistry.StandIn(ref)
	if !ok {
		return images.Image{}, false
	}
	// An error shows up in the build, which reads the same file.
	certificates, _ := images.CABundle()
	if certificates == nil {
		certificates, _ = hostBundle()
	}
	image := images.Image{
		Name: found.Name, Context: found.Context, Dockerfile: found.Dockerfile, Suite: found.Suite, Args: found.Args,
		Only: found.Files, Takes: found.Takes, Files: map[string][]byte{"certificates": certificates},
	}
	if found.Name == "base-node" {
		if version := nodeVersion("^" + found.Version); found.Version != "" && version != "" {
			image.Args["NODE"] = version
		}
		if compilesModules(sources) {
			image.Args["COMPILERS"] = "g++ make libnode-dev python3-setuptools"
		}
	}
	return image, true
}

// Packages that compile code during the installation, unless they can download a program from GitHub. compiler matches
// what such packages depend on. nativeModule matches the packages themselves where lock files list what is installed:
// many others name them as an option only.
var (
	compiler     = regexp.MustCompile(`prebuild-install|node-pre-gyp|\bnode-gyp["'@:]|"bindings"`)
	native       = []string{"better-sqlite3", "sqlite3", "bcrypt", "canvas", "re2", "pg-native"}
	nativeModule = regexp.MustCompile(
		`(?m)(node_modules/|^["' /]*)(` + strings.Join(native, "|") + `)(": \{\s*"version"|@|/\d)`)
)

// compilesModules reports whether the sources need a C++ compiler for packages of Node.js.
func compilesModules(sources images.Image) bool {
	return slices.ContainsFunc(sources.Only, func(name string) bool {
		file := filepath.Join(sources.Context, name)
		if path.Base(name) == "package.json" {
			p, err := readPackage(filepath.Dir(file))
			return err == nil && slices.ContainsFunc(native, func(module string) bool {
				return p.Dependencies[module] != "" || p.DevDependencies[module] != ""
			})
		}
		if !slices.Contains(locks, path.Base(name)) {
			return false
		}
		text, err := confined.ReadFile(file)
		return err == nil && (compiler.Match(text) || nativeModule.Match(text))
	})
}
