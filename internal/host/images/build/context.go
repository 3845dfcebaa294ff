package build

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/moby/patternmatcher"
	"github.com/moby/patternmatcher/ignorefile"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/git"
	"github.com/paws360/pawskind/internal/host/project"
)

// generated are folders that builds create. They are left out of a build context unless the Dockerfile names them.
var generated = []string{".git", ".gradle", ".next", "node_modules", "target"}

// sources returns the files of a folder, relative to it: those that git tracks or would track, and ignored files such
// as .env. Ignored folders, which hold what builds and databases write, are only included if named has them. The
// settings of pawskind are left out, so that a change of them builds nothing.
func sources(folder string, named []string) ([]string, error) {
	names, err := listed(folder, named)
	real, isLinked, private := project.Resolve(folder), map[string]bool{}, project.PrivatePaths{}
	return slices.DeleteFunc(names, func(name string) bool {
		parent := filepath.Join(real, path.Dir(name))
		if _, known := isLinked[parent]; !known { // git still lists the files of a folder that a link has replaced
			isLinked[parent] = project.Resolve(parent) != parent
		}
		return isLinked[parent] || private.Has(filepath.Join(real, name)) || path.Base(name) == project.File ||
			slices.Contains(strings.Split(path.Dir(name), "/"), project.LocalFolder) // it has the project's passwords
	}), err
}

func listed(folder string, named []string) ([]string, error) {
	tracked, err := list(folder, "-co")
	if err != nil || len(tracked) == 0 {
		return walk(folder, ".", named)
	}
	ignored, err := list(folder, "-oi", "--directory")
	if err != nil {
		return nil, err
	}
	var names []string
	for _, name := range tracked {
		info, err := os.Lstat(filepath.Join(folder, name))
		switch {
		case err != nil: // deleted but not committed
		case info.IsDir(): // another repository, such as a submodule
			inner, err := sources(filepath.Join(folder, name), nil)
			if err != nil {
				return nil, err
			}
			for _, file := range inner {
				names = append(names, path.Join(name, file))
			}
		default:
			names = append(names, name)
		}
	}
	for _, name := range ignored {
		inner, isFolder := strings.CutSuffix(name, "/")
		switch {
		case !isFolder && (path.Ext(name) != ".log" || covers(named, name)):
			names = append(names, name)
		case isFolder && covers(named, inner):
			all, err := walk(folder, inner, named)
			if err != nil {
				return nil, err
			}
			names = append(names, all...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// list returns the names of git ls-files.
func list(folder string, args ...string) ([]string, error) {
	args = append([]string{"ls-files", "-z", "--exclude-standard"}, args...)
	out, err := git.Command(context.Background(), folder, args...).Output()
	if err != nil || len(out) == 0 {
		return nil, err
	}
	return strings.Split(strings.TrimSuffix(string(out), "\x00"), "\x00"), nil
}

// walk returns the files below a subfolder, relative to folder. It leaves out generated folders that are not named, and
// those that cannot be read.
func walk(folder, below string, named []string) ([]string, error) {
	var names []string
	err := filepath.WalkDir(filepath.Join(folder, below), func(file string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrPermission) && entry.IsDir() {
			return filepath.SkipDir
		}
		if err != nil {
			return err
		}
		name, err := filepath.Rel(folder, file)
		name = filepath.ToSlash(name)
		switch {
		case err == nil && entry.IsDir() && isGenerated(name, named):
			return filepath.SkipDir
		case !entry.IsDir():
			names = append(names, name)
		}
		return err
	})
	return names, err
}

// isGenerated reports whether a folder is or lies in a generated one that is not named.
func isGenerated(name string, named []string) bool {
	parts := strings.Split(name, "/")
	first := slices.IndexFunc(parts, func(part string) bool { return slices.Contains(generated, part) })
	return first >= 0 && !covers(named, strings.Join(parts[:first+1], "/"))
}

// covers reports whether a pattern names the file or folder, or something in it. A pattern for a parent folder, such
// as a dot, does not.
func covers(patterns []string, name string) bool {
	parts := strings.Split(name, "/")
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		wanted := strings.Split(pattern, "/")
		if len(wanted) < len(parts) {
			return false
		}
		matched, err := path.Match(strings.Join(wanted[:len(parts)], "/"), name)
		return err == nil && matched
	})
}

// withoutIgnored removes the files that .dockerignore excludes. A file named after the Dockerfile comes first.
func withoutIgnored(folder, dockerfile string, names []string) ([]string, error) {
	var patterns []string
	for _, file := range []string{dockerfile + ".dockerignore", ".dockerignore"} {
		in, err := confined.Open(filepath.Join(folder, file))
		if os.IsNotExist(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		patterns, err = ignorefile.ReadAll(in)
		_ = in.Close()
		if err != nil {
			return nil, err
		}
		break
	}
	if len(patterns) == 0 {
		return names, nil
	}
	matcher, err := patternmatcher.New(patterns)
	if err != nil {
		return nil, err
	}
	var kept []string
	for _, name := range names {
		ignored, err := matcher.MatchesOrParentMatches(name)
		if err != nil {
			return nil, err
		}
		if !ignored {
			kept = append(kept, name)
		}
	}
	return kept, nil
}
