package project

import (
	"encoding/json"
	"errors"
	"io/fs"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

// Joined is a Docker Compose project that uses the databases. Its other services stay in Docker Compose.
type Joined struct {
	// File is the Compose file, relative to the project's folder.
	File string `json:"file"`
	// Name is the name of the Compose project.
	Name string `json:"name"`
}

func (c *Config) joinedFile() string { return filepath.Join(c.Local(), "joined-"+c.Name+".json") }

// Joined returns the Compose project that the cluster has joined, or nil.
func (c *Config) Joined() (*Joined, error) {
	if c.joining {
		return c.joined, nil
	}
	content, err := confined.ReadOwn(c.joinedFile())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var joined Joined
	if err == nil {
		err = json.Unmarshal(content, &joined)
	}
	if err != nil {
		return nil, problem.New(problem.FileFailed, "cannot read %s", c.joinedFile()).Because(err)
	}
	return &joined, nil
}

// Joining returns the settings for a cluster that joins this Compose project. With nil, all services run in the
// cluster.
func (c *Config) Joining(joined *Joined) *Config {
	settings := *c.WithoutStack()
	settings.joined, settings.joining = joined, true
	return &settings
}

// KeepJoined makes later commands join the same project.
func (c *Config) KeepJoined() error {
	if !c.joining {
		return nil
	}
	if c.joined == nil {
		if err := confined.Remove(c.joinedFile()); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return problem.New(problem.FileFailed, "cannot delete %s", c.joinedFile()).Because(err)
		}
		return nil
	}
	content, err := json.Marshal(c.joined)
	if err != nil {
		return err
	}
	if err := c.Prepare(); err != nil {
		return err
	}
	if err := confined.WriteFile(c.joinedFile(), append(content, '\n'), 0o600); err != nil {
		return problem.New(problem.FileFailed, "cannot write %s", c.joinedFile()).Because(err)
	}
	return nil
}
