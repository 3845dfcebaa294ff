package artifacts

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/command/ci/tree"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

// Get copies artifacts of a run to a folder, each into a subfolder of its own. Without names it
// copies all. It returns the names of the copied artifacts. A job chooses those names, so confirm has to agree before a
// subfolder that exists is changed.
func (s *Store) Get(id string, names []string, folder string, confirm func(question string) error) ([]string, error) {
	e, err := s.Find(id)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if !slices.Contains(e.Artifacts, name) {
			p := problem.New(problem.ArtifactUnknown, "run %s has no artifact %q", id, name)
			if len(e.Artifacts) > 0 {
				p = p.Do("It has: %s", strings.Join(e.Artifacts, ", "))
			}
			return nil, p
		}
	}
	if len(names) == 0 {
		names = e.Artifacts
	}
	changed := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return !changes(filepath.Join(e.Run.Artifacts(), name), filepath.Join(folder, name))
	})
	if len(changed) > 0 {
		const question = "%s has %q already. The artifacts add or replace files there. Continue?"
		if err := confirm(fmt.Sprintf(question, folder, changed)); err != nil {
			return nil, err
		}
	}
	for _, name := range names {
		if err := copyInto(filepath.Join(e.Run.Artifacts(), name), filepath.Join(folder, name)); err != nil {
			return nil, problem.New(problem.FileFailed, "cannot copy the artifact %s to %s", name, folder).Because(err)
		}
	}
	return names, nil
}

// copyInto copies an artifact into a folder, and writes nothing outside of it.
func copyInto(artifact, folder string) error {
	if _, err := os.Readlink(folder); err == nil {
		return fmt.Errorf("%s is a link", folder)
	}
	if err := confined.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	return tree.In(folder, func(d tree.Disk) error { return tree.CopyWithTimes(artifact, d, folder) })
}

// changes reports whether a folder has files, and lacks one of an artifact. A copy has the size and the time.
func changes(artifact, folder string) bool {
	if entries, _ := os.ReadDir(folder); len(entries) == 0 {
		return false
	}
	return filepath.WalkDir(artifact, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		ours, err := entry.Info()
		theirs, missing := os.Lstat(filepath.Join(folder, strings.TrimPrefix(path, artifact)))
		if err != nil || missing != nil || ours.Size() != theirs.Size() ||
			entry.Type().IsRegular() && !ours.ModTime().Equal(theirs.ModTime()) {
			return fs.ErrExist
		}
		return nil
	}) != nil
}

// Clean removes the given runs. Without ids it removes all runs that have ended: an active run is
// removed only by its id.
func (s *Store) Clean(ids ...string) ([]Entry, error) {
	var chosen []Entry
	for _, id := range ids {
		e, err := s.Find(id)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, e)
	}
	if len(ids) == 0 {
		all, err := s.List()
		if err != nil {
			return nil, err
		}
		chosen = slices.DeleteFunc(all, s.mayStillRun)
	}
	return chosen, remove(chosen)
}

// Prune removes runs that are older than the retention time.
func (s *Store) Prune() ([]Entry, error) {
	old, err := s.Expired()
	if err != nil {
		return nil, err
	}
	return old, remove(old)
}

// Expired returns the runs that Prune removes.
func (s *Store) Expired() ([]Entry, error) {
	if s.Retention == 0 {
		return nil, nil
	}
	all, err := s.List()
	return slices.DeleteFunc(all, func(e Entry) bool {
		return s.Now().Sub(e.Modified) < s.Retention || s.mayStillRun(e)
	}), err
}

// mayStillRun reports whether a run without a result could be active. A job ends after six hours,
// as on GitHub, so 24 hours are enough for several jobs in sequence.
func (s *Store) mayStillRun(e Entry) bool {
	return e.Result == nil && s.Now().Sub(e.Modified) < 24*time.Hour
}

func remove(entries []Entry) error {
	for _, e := range entries {
		if err := confined.RemoveAll(e.Folder); err != nil {
			return problem.New(problem.FileFailed, "cannot remove %s", e.Folder).Because(err)
		}
		_ = confined.Remove(filepath.Dir(e.Folder)) // fails unless the folder is empty
	}
	return nil
}
