// Package confined has the functions of package os for the files of a project, whose links a cloned repository chooses.
// Through os.Root, a change stays in the project's folder, and all access to its local folder stays in that. Changes
// of other paths are passed on as they are. Every read passes the Gate, unless pawskind has chosen the path itself.
package confined

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/paws360/pawskind/internal/host/git"
)

// Local is the folder of generated files in a project.
const Local = ".local"

// known has the folders of the projects that this process has loaded, and what decides on reads.
var known struct {
	sync.Mutex
	projects []string
	// moved are the links with which the user has moved a local folder or its data.
	moved   []string
	gate    Gate
	trusted []string
}

// Add confines all later access to the absolute folder of a project.
func Add(project string) {
	real, _ := filepath.EvalSymlinks(project) // it need not exist
	known.Lock()
	defer known.Unlock()
	for _, folder := range []string{filepath.Clean(project), real} {
		if folder != "" && !slices.Contains(known.projects, folder) {
			known.projects = append(known.projects, folder)
			for _, link := range linksOfUser(folder) {
				known.moved = append(known.moved, filepath.Join(folder, link))
			}
		}
	}
}

// linksOfUser returns those of .local and .local/data that are links which git does not track. No clone has them.
func linksOfUser(project string) (links []string) {
	for _, name := range []string{Local, Local + "/data"} {
		if _, err := os.Readlink(filepath.Join(project, name)); err != nil {
			continue
		}
		if len(links) == 0 { // git does not look behind the first
			out, _ := git.Command(context.Background(), project, "ls-files", "--others", "--", name).Output()
			if string(out) != name+"\n" {
				return nil
			}
		}
		links = append(links, name)
	}
	return links
}

// place is a path below a project.
type place struct {
	project, inner string
	// local is set if inner starts in the local folder.
	local bool
	// moved is the link of the user in which inner starts, if there is one.
	moved string
}

// locate returns the place of a path in the innermost project, if it is in one.
func locate(path string) (p place, found bool) {
	absolute, err := filepath.Abs(path)
	if err != nil || path == "" {
		return p, false
	}
	known.Lock()
	defer known.Unlock()
	for _, project := range known.projects {
		if inner, below := strings.CutPrefix(absolute, project+"/"); below && len(project) > len(p.project) {
			p.project = project
			p.inner, p.local = strings.CutPrefix(inner, Local+"/")
		}
	}
	for _, link := range known.moved {
		if link == absolute {
			return place{}, false
		}
		if inner, below := strings.CutPrefix(absolute, link+"/"); below && len(link) > len(p.project) {
			p.moved, p.inner = link, inner
		}
	}
	return p, p.project != ""
}

// open opens the folder that an access must not leave.
func (p place) open() (*os.Root, error) {
	if p.moved != "" {
		return os.OpenRoot(p.moved)
	}
	root, err := os.OpenRoot(p.project)
	if err != nil || !p.local {
		return root, err
	}
	defer func() { _ = root.Close() }()
	if info, err := root.Lstat(Local); err == nil && info.Mode()&fs.ModeSymlink != 0 {
		return nil, errLink
	}
	return root.OpenRoot(Local)
}

var errLink = errors.New("a link leads out of its folder, which a cloned repository could misuse. " +
	"Remove the link; dataDir keeps the data elsewhere")

// in calls inside for a path of a project, and outside for any other.
func in[T any](path string, inside func(*os.Root, string) (T, error), outside func() (T, error)) (result T, err error) {
	p, found := locate(path)
	if !found {
		return outside()
	}
	root, err := p.open()
	if err == nil {
		defer func() { _ = root.Close() }()
		result, err = inside(root, p.inner)
	}
	return result, named(err, path)
}

// named returns an error with the whole path, as package os has it.
func named(err error, path string) error {
	var failed *fs.PathError
	switch {
	case err == nil:
		return nil
	case errors.Is(err, errLink) || strings.HasSuffix(err.Error(), "path escapes from parent"): // os does not export it
		return fmt.Errorf("%s: %w", path, errLink)
	case errors.As(err, &failed):
		return &fs.PathError{Op: strings.TrimSuffix(failed.Op, "at"), Path: path, Err: failed.Err}
	}
	return err
}

// change is like in, for functions without a result.
func change(path string, inside func(*os.Root, string) error, outside func() error) error {
	_, err := in(path, func(root *os.Root, inner string) (any, error) { return nil, inside(root, inner) },
		func() (any, error) { return nil, outside() })
	return err
}

// Exists reports whether a file or a folder has the path of these elements. A single one is taken as it is written.
func Exists(elements ...string) bool {
	path := filepath.Join(elements...)
	if len(elements) == 1 {
		path = elements[0]
	}
	_, err := os.Stat(path)
	return err == nil
}

// IsOwn reports whether a path of a project stays in its folder, or leaves it only by a link of the user.
func IsOwn(path string) bool { return checkFolder(path) == nil }
