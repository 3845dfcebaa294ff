package images

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/git"
)

// bundleFile is the name of the host's CA bundle in the build context. It does not change the tag:
// the same sources behind another proxy make the same image.
const bundleFile = ".ca-bundle.crt"

// buildTime is the modification time of every file in a build context. It is not the epoch, because
// some tools copy only files that are newer than that.
var buildTime = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)

// skippedFolders are created by builds and never read by them.
var skippedFolders = []string{"target", "node_modules", ".next", ".git"}

// file is one file of a build context.
type file struct {
	path       string // on this machine
	name       string // in the context
	executable bool
	link       string // target of a symbolic link
	content    []byte // of a file that is not on this machine
}

// open returns the file's content and its size.
func (f file) open() (io.ReadCloser, int64, error) {
	if f.path == "" {
		return io.NopCloser(bytes.NewReader(f.content)), int64(len(f.content)), nil
	}
	in, err := confined.OpenOwn(f.path)
	if err != nil {
		return nil, 0, err
	}
	info, err := in.Stat()
	if err != nil {
		return nil, 0, errors.Join(err, in.Close())
	}
	return in, info.Size(), nil
}

// contextFiles returns the sources of an image, sorted by name.
func contextFiles(root string, image Image) ([]file, error) {
	files := map[string]file{}
	if image.Context != "" {
		if err := addSources(files, image.folder(root), image); err != nil {
			return nil, err
		}
	}
	if image.Member {
		files["member"] = file{path: filepath.Join(root, "bin/member"), name: "member", executable: true}
	}
	for name, content := range image.Files {
		files[name] = file{name: name, content: content, executable: bytes.HasPrefix(content, []byte("\x7fELF"))}
	}
	return slices.SortedFunc(maps.Values(files), func(a, b file) int { return strings.Compare(a.name, b.name) }), nil
}

// addSources adds the files of the context folder.
func addSources(files map[string]file, folder string, image Image) error {
	paths := make([]string, len(image.Only))
	for i, only := range image.Only {
		paths[i] = filepath.Join(folder, only)
	}
	if len(paths) == 0 {
		var err error
		if paths, err = sources(folder); err != nil {
			return fmt.Errorf("read what %s is made from: %w", image.Name, err)
		}
	}
	for _, path := range paths {
		name, err := filepath.Rel(folder, path)
		if err != nil {
			return err
		}
		info, err := os.Lstat(path)
		if err != nil && len(image.Only) > 0 {
			return fmt.Errorf("image %s needs %s: %w", image.Name, name, err)
		}
		if err != nil || info.Name() == bundleFile {
			continue // deleted but not committed, or not an input of the build
		}
		f := file{path: path, name: filepath.ToSlash(name), executable: info.Mode()&0o100 != 0}
		switch {
		case info.Mode()&fs.ModeSymlink != 0:
			if f.link, err = os.Readlink(path); err != nil {
				return err
			}
		case !info.Mode().IsRegular():
			continue
		}
		files[f.name] = f
	}
	return nil
}

// sources returns the files of a folder that git tracks or does not ignore, so that leftovers of
// builds and tests do not change a tag. Without git, it returns all files outside skippedFolders.
func sources(folder string) ([]string, error) {
	out, err := git.Command(context.Background(), folder, "ls-files", "-co", "--exclude-standard", "-z").Output()
	if err == nil && len(out) > 0 {
		var paths []string
		for _, name := range strings.Split(strings.TrimRight(string(out), "\x00"), "\x00") {
			paths = append(paths, filepath.Join(folder, filepath.FromSlash(name)))
		}
		return paths, nil
	}
	var paths []string
	err = filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && slices.Contains(skippedFolders, entry.Name()) {
			return filepath.SkipDir
		}
		if err == nil && !entry.IsDir() {
			paths = append(paths, path)
		}
		return err
	})
	return paths, err
}

// folder returns the absolute path of the build context.
func (i Image) folder(root string) string {
	if filepath.IsAbs(i.Context) {
		return i.Context
	}
	return filepath.Join(root, i.Context)
}

func (i Image) dockerfile(root string) string {
	if i.Dockerfile != "" {
		return filepath.Join(root, i.Dockerfile)
	}
	return filepath.Join(i.folder(root), "Dockerfile")
}

// recipe returns the text of the Dockerfile.
func (i Image) recipe(root string) ([]byte, error) {
	if i.Recipe != nil {
		return i.Recipe, nil
	}
	text, err := confined.ReadOwn(i.dockerfile(root))
	if err != nil {
		return nil, fmt.Errorf("read the Dockerfile of %s: %w", i.Name, err)
	}
	return text, nil
}

// Registry is the host in the names of locally built images.
const Registry = engine.LocalRegistry

// Repository returns the image's name without a tag.
func Repository(name string) string { return Registry + "/" + name }

// Ref returns the image's reference. The tag is a hash of the current sources.
func Ref(root string, image Image) (string, error) {
	files, err := contextFiles(root, image)
	if err != nil {
		return "", err
	}
	if image.Args, err = image.arguments(root); err != nil {
		return "", err
	}
	sum := sha256.New()
	for _, key := range slices.Sorted(maps.Keys(image.Args)) {
		fmt.Fprintf(sum, "arg %s=%s\n", key, image.Args[key])
	}
	if image.Target != "" {
		fmt.Fprintf(sum, "target %s\n", image.Target)
	}
	recipe, err := image.recipe(root)
	if err != nil {
		return "", err
	}
	fmt.Fprintf(sum, "dockerfile %d\n%s", len(recipe), recipe)
	for _, f := range files {
		if err := hashFile(sum, f); err != nil {
			return "", err
		}
	}
	return Repository(image.Name) + ":" + hex.EncodeToString(sum.Sum(nil))[:12], nil
}

func hashFile(sum io.Writer, f file) error {
	if f.link != "" {
		_, err := fmt.Fprintf(sum, "link %s %s\n", f.name, f.link)
		return err
	}
	in, size, err := f.open()
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	_, _ = fmt.Fprintf(sum, "file %s %t %d\n", f.name, f.executable, size)
	_, err = io.Copy(sum, in)
	return err
}

// writeContext writes the build context as a tar archive, including the Dockerfile and, if the Dockerfile names
// it, the host's CA bundle. Times and owners are fixed, so the engine's build cache also works for other checkouts.
func writeContext(out io.Writer, root string, image Image, bundle []byte) error {
	files, err := contextFiles(root, image)
	if err != nil {
		return err
	}
	recipe, err := image.recipe(root)
	if err != nil {
		return err
	}
	added := []file{{name: "Dockerfile", content: recipe}}
	if bytes.Contains(recipe, []byte(bundleFile)) {
		added = append(added, file{name: bundleFile, content: bundle})
	}
	archive := tar.NewWriter(out)
	for _, f := range append(added, files...) {
		if f.name == "Dockerfile" && f.path != "" {
			continue
		}
		if err := addFile(archive, f); err != nil {
			return fmt.Errorf("pack %s: %w", f.name, err)
		}
	}
	return archive.Close()
}

func addFile(archive *tar.Writer, f file) error {
	header := &tar.Header{Name: f.name, Mode: 0o644, ModTime: buildTime}
	if f.link != "" {
		header.Typeflag, header.Linkname, header.Mode = tar.TypeSymlink, f.link, 0o777
		return archive.WriteHeader(header)
	}
	if f.executable {
		header.Mode = 0o755
	}
	in, size, err := f.open()
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	header.Size = size
	if err := archive.WriteHeader(header); err != nil {
		return err
	}
	_, err = io.CopyN(archive, in, size) // a log file may grow meanwhile
	return err
}

// CABundle returns the CA bundle that the host's programs are configured to use, for example behind
// an inspecting proxy. It returns nil if none is configured.
func CABundle() ([]byte, error) {
	for _, variable := range []string{"SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS", "CURL_CA_BUNDLE"} {
		if path := os.Getenv(variable); path != "" {
			content, err := confined.ReadOwn(path)
			if err != nil {
				return nil, fmt.Errorf("read the CA bundle of %s: %w", variable, err)
			}
			return content, nil
		}
	}
	return nil, nil
}
