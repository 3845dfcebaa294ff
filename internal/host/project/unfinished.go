package project

import (
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

// Operation is a change of the data that takes several steps.
type Operation string

// Operations that leave a note while they run.
const (
	Upgrade Operation = "upgrade"
	Restore Operation = "restore"
	// Exchange gives the databases other data in one step, so the data is whole before and after.
	Exchange Operation = "exchange"
)

// Unfinished is the note of an operation that has begun. If its command is killed, the next start reports it.
type Unfinished struct {
	Operation Operation `json:"-"`
	// What says what has happened to the data, and Remedy how to get it back.
	What   string `json:"what"`
	Remedy string `json:"remedy"`
	// Exchanged replaces both texts if the file Proof has arrived in the cluster's data.
	Exchanged string `json:"exchanged,omitempty"`
	Proof     string `json:"proof,omitempty"`
}

// UnfinishedFile returns the path of an operation's note.
func (c *Config) UnfinishedFile(o Operation) string {
	return filepath.Join(c.Local(), "unfinished-"+string(o)+"-"+c.Name+".json")
}

// Begin writes the note of an operation.
func (c *Config) Begin(u Unfinished) error {
	if err := writeJSON(c.UnfinishedFile(u.Operation), u); err != nil {
		return problem.New(problem.FileFailed, "cannot write %s", c.UnfinishedFile(u.Operation)).Because(err)
	}
	return nil
}

// End deletes the notes of operations.
func (c *Config) End(operations ...Operation) {
	for _, o := range operations {
		_ = confined.Remove(c.UnfinishedFile(o)) // there need be none
	}
}

// Unfinished returns the note of an operation, if there is one.
func (c *Config) Unfinished(o Operation) (u Unfinished, found bool) {
	found = readJSON(c.UnfinishedFile(o), &u) == nil
	u.Operation = o
	return u, found
}
