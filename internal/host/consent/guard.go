package consent

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// harmless are files that services mount without a question.
var harmless = []string{os.DevNull, "/etc/localtime", "/etc/timezone", "/usr/share/zoneinfo"}

// guard is the gate of all reads of a command.
var guard struct {
	sync.Mutex
	question Question
	// words are those of the command line.
	words []string
	// config is the project that was read last, and grant what it may read.
	config *project.Config
	grant  Grant
	// others are those that the command has read before, such as the worktree that gets a copy of the data.
	others []*project.Config
	// surveying is set while a project is read without questions. refused are the files that were left out.
	surveying bool
	refused   []string
}

// surveys lets one Survey run at a time.
var surveys sync.Mutex

// Guard makes package confined ask before it reads a file beyond the project's folder, until release is called. Paths
// among the words that the user has typed need no question.
func Guard(q Question, words []string) (release func()) {
	guard.Lock()
	defer guard.Unlock()
	guard.question, guard.words, guard.config, guard.others, guard.refused = q, words, nil, nil, nil
	confined.SetGate(check)
	return func() {
		guard.Lock()
		defer guard.Unlock()
		guard.question = Question{}
		confined.SetGate(nil)
	}
}

// Survey calls a reader of a project's files, and returns those that it may not read yet. It has got them as empty.
func Survey(c *project.Config, read func()) (refused []string) {
	surveys.Lock()
	defer surveys.Unlock()
	grant := Given(c)
	guard.Lock()
	if guard.question.Confirm != nil && guard.config != nil && guard.config.Root != c.Root {
		guard.others = append(guard.others, guard.config)
	}
	guard.config, guard.grant, guard.surveying, guard.refused = c, grant, true, nil
	guard.Unlock()
	defer func() {
		guard.Lock()
		defer guard.Unlock()
		refused, guard.surveying, guard.refused = guard.refused, false, nil
	}()
	read()
	return nil
}

// Need asks for a want in the middle of a command, unless the user has typed or agreed to it.
func Need(c *project.Config, want Want) error {
	guard.Lock()
	defer guard.Unlock()
	q := guard.question
	if q.Confirm == nil || slices.Contains(guard.words, want.What) { // without a guard, all reads pass
		return nil
	}
	q.Wants = []Want{want}
	_, err := q.Ask(c)
	return err
}

func check(path string) error {
	guard.Lock()
	defer guard.Unlock()
	folder, err := os.Getwd()
	if !filepath.IsAbs(path) {
		if err != nil {
			return err
		}
		path = folder + "/" + path // filepath.Abs would drop a link before ..
	}
	c := guard.config
	if c == nil { // pawskind.yaml itself is a link
		c = project.At(filepath.Dir(path))
		guard.grant = Given(c)
	}
	if _, err = guard.grant.Path(File, path); err == nil || problem.Of(err)[0].Code != problem.NotConfirmed {
		return err
	}
	guard.grant = Given(c) // the user can have agreed since
	grant := guard.grant
	free := slices.Concat(harmless, confined.Trusted(), typedPaths(grant))
	if confined.IsOwn(filepath.Join(c.Local(), "file")) { // a link of the user can lead it to another disk
		free = append(free, c.Local())
	}
	grant.own = slices.Concat(grant.own, Typed(free...).own)
	if _, err = grant.Path(File, path); err == nil {
		return nil
	}
	for _, other := range guard.others {
		if _, refused := Given(other).Path(File, path); refused == nil && !guard.surveying {
			return nil
		}
	}
	real := project.Resolve(path)
	wasRefused := slices.Contains(guard.refused, real)
	if !wasRefused {
		guard.refused = append(guard.refused, real)
	}
	switch {
	case guard.surveying:
		return confined.ErrSkipped
	case wasRefused:
		return err
	}
	q := guard.question
	q.Wants = []Want{{Kind: File, What: real}}
	if _, err = q.Ask(c); err != nil {
		q.Notify("Not read, because it is outside of the project: %s", real) // some readers go on without it
	}
	return err
}

// typedPaths returns the typed words as paths. One in the project is left out, because it can be a link.
func typedPaths(g Grant) (paths []string) {
	for _, word := range guard.words {
		_, value, _ := strings.Cut(word, "=")
		_, setting, _ := strings.Cut(value, "=") // as in --set=environment=FILE
		for _, name := range slices.Concat([]string{word, setting}, strings.Split(value, ",")) {
			path, err := filepath.Abs(name)
			if err == nil && name != "" && path != "/" && !isBelow(g.own, path) {
				paths = append(paths, path)
			}
		}
	}
	return paths
}

// isBelow reports whether the way to a path leads through one of the folders.
func isBelow(folders []string, path string) bool {
	for ; path != filepath.Dir(path); path = filepath.Dir(path) {
		if slices.Contains(folders, project.Resolve(path)) {
			return true
		}
	}
	return false
}
