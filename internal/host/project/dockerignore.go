package project

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/moby/patternmatcher"
	"github.com/moby/patternmatcher/ignorefile"

	"github.com/paws360/pawskind/internal/host/confined"
)

// dockerIgnore has the files that docker build leaves out of its context.
const dockerIgnore = ".dockerignore"

// ExposingLocal returns the ignore files that let a build of the project's folder read LocalFolder. Such a build fails
// on the files of the databases, or copies the passwords into its image. A missing .dockerignore is among them.
func ExposingLocal(root string) []string {
	own, _ := fs.Glob(os.DirFS(root), "?*"+dockerIgnore) // those of single Dockerfiles replace the general one
	return slices.DeleteFunc(append([]string{dockerIgnore}, own...), func(name string) bool {
		content, _ := confined.ReadFile(filepath.Join(root, name))
		patterns, _ := ignorefile.ReadAll(bytes.NewReader(content))
		ignored, _ := patternmatcher.MatchesOrParentMatches(LocalFolder+"/data", patterns)
		return ignored
	})
}

// IgnoreLocal adds LocalFolder to an ignore file of the project. It follows no link out of the project.
func IgnoreLocal(folder, name string) error {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	content, err := root.ReadFile(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	newline := "\n"
	if bytes.Contains(content, []byte("\r\n")) {
		newline = "\r\n"
	}
	if len(content) > 0 && !bytes.HasSuffix(content, []byte("\n")) {
		content = append(content, newline...)
	}
	return root.WriteFile(name, append(content, "# Data and passwords of pawskind"+newline+LocalFolder+newline...), 0o644)
}

// BuildsFolder reports whether an app of the stack is built by a Dockerfile with this folder as its context.
func (s Stack) BuildsFolder(folder string) bool {
	return slices.ContainsFunc(s.Apps, func(a App) bool {
		return a.Kind == KindDockerfile && filepath.Clean(a.Path) == folder
	})
}
