package consent

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
)

// answer is what the user has agreed to for a checkout. It is stored outside of every repository, under the checkout's
// ID. So it follows a move, and another repository in the same place does not get it.
type answer struct {
	// Project is the folder, for a person who looks for the file.
	Project string `json:"project"`
	Agreed  []Want `json:"agreed"`
	// earlier is the file of release 6bee3c8 that it was read from.
	earlier string
}

// unstored has the answers that count only for this command, by the folders of their projects.
var unstored sync.Map

func answerFile(name string) (string, error) {
	folder, err := os.UserConfigDir()
	return filepath.Join(folder, "pawskind", "consent", name+".json"), err
}

// readAnswer returns the stored answer. One that is missing or cannot be read agrees to nothing.
func readAnswer(c *project.Config) (a answer) {
	if agreed, found := unstored.Load(c.Root); found {
		a.Agreed, _ = agreed.([]Want)
		return a
	}
	read := func(name string) (file string, found bool) {
		file, err := answerFile(name)
		content, failed := confined.ReadOwn(file)
		return file, errors.Join(err, failed) == nil && json.Unmarshal(content, &a) == nil
	}
	if id := c.ID(); id != "" {
		if _, found := read(id); found {
			return a
		}
	}
	root := project.Resolve(c.Root)
	file, found := read(fmt.Sprintf("%.12x", sha256.Sum256([]byte(root))))
	if !found || a.Project != root || !predates(filepath.Join(c.Local(), ".gitignore"), file) {
		return answer{}
	}
	a.earlier = file
	return a
}

// predates reports whether a file was there when an answer was written. No archive can set the time of a status change.
func predates(file, answer string) bool {
	var stat unix.Stat_t
	info, err := os.Stat(answer)
	return err == nil && unix.Stat(file, &stat) == nil && !time.Unix(stat.Ctim.Unix()).After(info.ModTime())
}

// replace stores another answer in the place of this one.
func (a answer) replace(c *project.Config, agreed []Want) error {
	if err := c.Prepare(); err != nil {
		return err
	}
	file, err := answerFile(c.ID())
	if err != nil {
		return err
	}
	content, err := json.MarshalIndent(answer{Project: project.Resolve(c.Root), Agreed: agreed}, "", "  ")
	if err == nil {
		err = errors.Join(confined.MkdirAll(filepath.Dir(file), 0o700), confined.WriteFile(file, content, 0o600))
	}
	if err == nil && a.earlier != "" {
		err = confined.Remove(a.earlier)
	}
	return err
}
