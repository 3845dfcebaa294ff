package git

import (
	"context"
	"os"
	"path/filepath"
	"strings"
)

// Modes of entries.
const (
	Link      = "120000"
	Submodule = "160000"
)

// Entry is something that git tracks.
type Entry struct{ Mode, Name string }

// Tracked returns what git tracks at or below some names in a folder, relative to that. The case is ignored, as some
// file systems do. There is nothing outside of a repository, and in that of another user, where git refuses to run.
func Tracked(folder string, names ...string) (entries []Entry) {
	folder, err := filepath.Abs(folder)
	if err == nil {
		folder, err = filepath.EvalSymlinks(folder)
	}
	top := Top(folder) // git refuses to run in a committed folder that looks like a bare repository
	if err != nil || top == "" {
		return nil
	}
	below, _ := filepath.Rel(top, folder) // both are absolute
	args := []string{"ls-files", "--stage", "-z", "--"}
	for _, name := range names {
		args = append(args, ":(icase,literal)"+filepath.Join(below, name))
	}
	command := Command(context.Background(), top, args...)
	command.Env = append(command.Env, "GIT_LITERAL_PATHSPECS=0")
	out, _ := command.Output()
	for line := range strings.SplitSeq(string(out), "\x00") {
		if fields, name, found := strings.Cut(line, "\t"); found {
			mode, _, _ := strings.Cut(fields, " ")
			if below != "." {
				name = name[min(len(below)+1, len(name)):]
			}
			entries = append(entries, Entry{mode, name})
		}
	}
	return entries
}

// Top returns the root of the repository that contains a folder, or "". No repository can have committed a .git.
func Top(folder string) string {
	for ; ; folder = filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, ".git")); err == nil {
			return folder
		}
		if folder == filepath.Dir(folder) {
			return ""
		}
	}
}
