package detect

import (
	"bytes"
	"cmp"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/gitignore"
	"github.com/go-git/go-git/v5/plumbing/format/index"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/git"
)

// tree is the part of a repository that can contain applications. Paths are relative to its root and have slashes.
type tree struct {
	root string
	// folders maps each folder to the names of its files. The root is ".".
	folders map[string][]string
	// names are the folders, parents before their children.
	names  []string
	ignore ignore
	// exceeded is the error of the first file that exceeded its budget.
	exceeded error
}

// skipped are folders without applications of the project: dependencies, build output, tests and examples.
var skipped = regexp.MustCompile(`(?i)^(\..+|node_modules|bower_components|vendor|target|dist|out|coverage|venv|` +
	`__.+__|(.*[-_])?(tests?|e2e)|cypress|spec|testdata|fixtures|mocks?|examples?|samples?|demos?|docs?|templates?)$`)

// readTree lists the files that git does not ignore.
func readTree(root string) (*tree, error) {
	t := &tree{root: root, folders: map[string][]string{}, ignore: newIgnore(root)}
	if err := t.walk("."); err != nil {
		return nil, err
	}
	t.names = slices.SortedFunc(maps.Keys(t.folders), func(a, b string) int {
		return cmp.Or(cmp.Compare(depth(a), depth(b)), cmp.Compare(a, b))
	})
	return t, nil
}

func (t *tree) walk(folder string) error {
	entries, err := os.ReadDir(filepath.Join(t.root, folder))
	if err != nil {
		if folder == "." {
			return err
		}
		return nil // a folder that cannot be read has no application to build
	}
	t.ignore.read(folder)
	for _, e := range entries {
		name := path.Join(folder, e.Name())
		switch {
		case e.IsDir():
			// A Java package can be named com.example.demo.
			if !strings.Contains(folder, "src/main") && skipped.MatchString(e.Name()) || t.ignore.matches(name, true) {
				continue
			}
			if err := t.walk(name); err != nil {
				return err
			}
		case e.Type().IsRegular():
			t.folders[folder] = append(t.folders[folder], e.Name())
		}
	}
	return nil
}

// has reports whether a folder has this file and git does not ignore it.
func (t *tree) has(folder, name string) bool {
	return slices.Contains(t.folders[folder], name) && !t.ignore.matches(path.Join(folder, name), false)
}

// depth returns how many folders are above a path.
func depth(name string) int {
	if name == "." {
		return 0
	}
	return strings.Count(name, "/") + 1
}

// read returns the content of a file, or an empty string.
func (t *tree) read(name string) string {
	content, _ := confined.ReadText(filepath.Join(t.root, name))
	return string(content)
}

// limited calls the reader of a file with a budget. After a file has exceeded one, no more are read.
func (t *tree) limited(file string, read func(*budget.Budget)) {
	if t.exceeded == nil {
		_, t.exceeded = budget.Run(file, func(b *budget.Budget) (any, error) {
			read(b)
			return nil, nil
		})
	}
}

// below returns the files below a folder that have one of the extensions.
func (t *tree) below(folder string, extensions ...string) []string {
	var files []string
	for _, name := range t.names {
		if folder != "." && name != folder && !strings.HasPrefix(name, folder+"/") {
			continue
		}
		for _, file := range t.folders[name] {
			if slices.Contains(extensions, path.Ext(file)) {
				files = append(files, path.Join(name, file))
			}
		}
	}
	return files
}

// ignore decides which files git ignores. Tracked files are never ignored. Outside of a repository nothing says which
// files are tracked, so only folders are ignored there.
type ignore struct {
	isRepository bool
	// top is the root of the git repository, and prefix the path of the tree in it.
	top      string
	prefix   []string
	patterns []gitignore.Pattern
	// tracked are the paths of the index, sorted.
	tracked []string
}

func newIgnore(root string) ignore {
	var i ignore
	top := git.Top(root)
	i.isRepository = top != ""
	if top == "" {
		top = root
	}
	i.top = top
	if relative, err := filepath.Rel(top, root); err == nil && relative != "." {
		i.prefix = strings.Split(filepath.ToSlash(relative), "/")
	}
	for depth := range i.prefix {
		i.add(i.prefix[:depth])
	}
	i.tracked = readIndex(top)
	return i
}

// read adds the patterns of a folder of the tree.
func (i *ignore) read(folder string) { i.add(i.split(folder)) }

// add adds the .gitignore of a folder of the repository.
func (i *ignore) add(folder []string) {
	content, err := confined.ReadFile(filepath.Join(i.top, filepath.Join(folder...), ".gitignore"))
	if err != nil {
		return
	}
	for _, line := range strings.Split(string(content), "\n") {
		line = strings.TrimRight(line, "\r")
		if line != "" && !strings.HasPrefix(line, "#") {
			i.patterns = append(i.patterns, gitignore.ParsePattern(line, slices.Clone(folder)))
		}
	}
}

func (i *ignore) split(name string) []string {
	if name == "." {
		return i.prefix
	}
	return slices.Concat(i.prefix, strings.Split(name, "/"))
}

func (i *ignore) matches(name string, folder bool) bool {
	parts := i.split(name)
	if !folder && !i.isRepository {
		return false
	}
	if !gitignore.NewMatcher(i.patterns).Match(parts, folder) {
		return false
	}
	full := strings.Join(parts, "/")
	if folder {
		full += "/"
	}
	at := sort.SearchStrings(i.tracked, full)
	return at == len(i.tracked) || !strings.HasPrefix(i.tracked[at], full)
}

// tracks reports whether git tracks a file of the tree.
func (i *ignore) tracks(name string) bool {
	_, found := slices.BinarySearch(i.tracked, strings.Join(i.split(name), "/"))
	return found
}

// readIndex returns the paths that git tracks. An index that cannot be read has none.
func readIndex(top string) []string {
	folder := filepath.Join(top, ".git")
	if link, err := confined.ReadOwn(folder); err == nil { // a worktree or submodule
		folder = strings.TrimSpace(strings.TrimPrefix(string(link), "gitdir:"))
		if !filepath.IsAbs(folder) {
			folder = filepath.Join(top, folder)
		}
	}
	content, err := confined.ReadOwn(filepath.Join(folder, "index"))
	if err != nil {
		return nil
	}
	var idx index.Index
	if err := index.NewDecoder(bytes.NewReader(content)).Decode(&idx); err != nil {
		return nil
	}
	names := make([]string, len(idx.Entries))
	for i, e := range idx.Entries {
		names[i] = e.Name
	}
	return names
}
