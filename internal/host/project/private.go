package project

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
)

// maxLinks is how many links Linux follows in one path.
const maxLinks = 40

// Resolve returns a path without links. Folders on the way need not exist: a link that dangles leads to where it will
// once they are created.
func Resolve(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	real, _ := followLinks(path)
	return real
}

// isOfProcess reports whether the way to a path has a link of /proc, which leads elsewhere for the container engine.
func isOfProcess(path string) bool {
	_, links := followLinks(path)
	return slices.ContainsFunc(links, func(link string) bool { return Within("/proc", link) })
}

// followLinks returns a path without links, and the links on its way.
func followLinks(path string) (real string, links []string) {
	real, rest := ".", strings.Split(path, "/")
	if filepath.IsAbs(path) {
		real = "/"
	}
	for len(rest) > 0 {
		next := filepath.Join(real, rest[0])
		rest = rest[1:]
		target, err := os.Readlink(next)
		switch {
		case err != nil:
			real = next
			continue
		case len(links) == maxLinks: // a loop, which nothing can open
			return path, links
		case filepath.IsAbs(target):
			real = "/"
		}
		rest, links = append(strings.Split(target, "/"), rest...), append(links, next)
	}
	return real, links
}

// Private returns the paths with pawskind's data and passwords, without links. No service gets them.
func (c *Config) Private() []string {
	return []string{Resolve(c.ClusterData()), Resolve(c.Snapshots()), Resolve(c.Backups()), Resolve(c.SecretsFile())}
}

// DataMark is the name of a file in the data of every cluster and snapshot.
const DataMark = ".pawskind"

// privateNames are in a local folder.
var privateNames = []string{"secrets.env", "data", "backups", checkoutFile}

// PrivatePaths recognizes the data and the passwords of all projects by the files that pawskind has put there. It
// remembers each folder.
type PrivatePaths map[string]bool

// Has reports whether a path without links is among them, or in one of them.
func (known PrivatePaths) Has(path string) bool {
	parent := filepath.Dir(path)
	if parent == path {
		return false
	}
	private, found := known[parent]
	if !found {
		private = confined.Exists(parent, DataMark) && !isFolder(filepath.Join(parent, DataMark)) || known.Has(parent)
		known[parent] = private
	}
	name := strings.ToLower(filepath.Base(path)) // some file systems ignore the case
	return private || slices.Contains(privateNames, name) && isLocalFolder(parent)
}

// IsPrivate is PrivatePaths.Has for one path, which can be the folder of some data itself. What the user keeps beside
// the data, such as .local/data/minio, is not private.
func IsPrivate(path string) bool {
	return PrivatePaths{}.Has(filepath.Join(path, "file")) && !isBesideData(path)
}

// isBesideData reports whether a path is below .local/data, in a folder that pawskind has not made.
func isBesideData(path string) bool {
	for ; path != filepath.Dir(path) && !confined.Exists(path, DataMark); path = filepath.Dir(path) {
		data := filepath.Dir(path)
		if local := filepath.Dir(data); filepath.Base(data) == "data" && isLocalFolder(local) {
			shapes, _ := confined.Glob(path, "*", "shape.json")
			return len(shapes) == 0 && !strings.HasPrefix(filepath.Base(path), ".") && !IsPrivate(local)
		}
	}
	return false
}

func isLocalFolder(folder string) bool {
	return strings.EqualFold(filepath.Base(folder), LocalFolder) &&
		(confined.Exists(folder, checkoutFile) || confined.Exists(folder, "secrets.env"))
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// OfOthers returns the local folders and the data of the user's other environments.
func (c *Config) OfOthers() (folders []string) {
	own := Resolve(c.Local())
	for _, k := range AllKnown() {
		local := Resolve(filepath.Join(k.Folder, LocalFolder))
		for _, folder := range []string{local, Resolve(k.Data), Resolve(filepath.Join(filepath.Dir(k.Data), ".snapshots"))} {
			if confined.Exists(folder) && !Within(own, folder) && (folder == local || !Within(local, folder)) {
				folders = append(folders, folder)
			}
		}
	}
	slices.Sort(folders)
	return folders
}

// Hide returns the stack without mounts of pawskind's data and passwords, and with the folders that other mounts have
// to cover.
func (c *Config) Hide(s Stack) Stack {
	local := Resolve(c.Local())
	private := c.Private()
	for _, folder := range private[:2] {
		if !Within(local, folder) {
			s.Private = append(s.Private, folder)
		}
	}
	for _, folder := range c.OfOthers() {
		if !slices.Contains(s.Private, folder) {
			s.Private = append(s.Private, folder)
		}
	}
	private = append(private, filepath.Join(local, "ci"), filepath.Join(local, "dev")) // they have programs for the host
	s.Apps = slices.Clone(s.Apps)
	for i, app := range s.Apps {
		if app.Container == nil {
			continue
		}
		own := *app.Container
		own.Volumes = slices.DeleteFunc(slices.Clone(own.Volumes), func(v Volume) bool {
			source := Resolve(v.Source)
			hidden := v.Source != "" && (IsPrivate(source) || source != local && isLocalFolder(source) ||
				slices.ContainsFunc(private, func(p string) bool {
					return Within(p, source) || Within(source, p) && source != local && Within(local, source)
				}))
			if hidden {
				s.Notes = append(s.Notes, Note{Text: fmt.Sprintf(
					"%s runs without %s: it has the data or the passwords of pawskind", app.Name, Relative(v.Source))})
			}
			return hidden
		})
		s.Apps[i].Container = &own
	}
	return s
}
