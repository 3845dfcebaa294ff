package datadir

import (
	"context"
	"crypto/rand"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// change renames, swaps or deletes folders. Its paths are relative to the root of the data.
type change struct {
	// ID lets the volume recognize a change that it has already.
	ID   string `json:"id"`
	Verb string `json:"verb"`
	From string `json:"from"`
	To   string `json:"to,omitempty"`
	// Checkout is the ID of the checkout that has begun the change. A repository cannot know it.
	Checkout string `json:"checkout,omitempty"`
}

// Verbs of a change.
const (
	verbRename = "rename"
	verbSwap   = "swap"
	verbDelete = "delete"
)

// journalFile has the change that has begun, or is about to.
const journalFile = ".change.json"

// ErrUnfinished means that the engine failed during a change. The next command completes the change.
var ErrUnfinished = errors.New("the next command completes the change")

//go:embed change.sh
var changeScript string

// Rename renames a folder.
func (p Place) Rename(ctx context.Context, from, to string) error {
	if err := p.checkOwn(from, to); err != nil {
		return err
	}
	return p.apply(ctx, change{Verb: verbRename, From: p.relative(from), To: p.relative(to)})
}

// Swap exchanges two folders. An interruption leaves both complete.
func (p Place) Swap(ctx context.Context, a, b string) error {
	if err := p.checkOwn(a, b); err != nil {
		return err
	}
	return p.apply(ctx, change{Verb: verbSwap, From: p.relative(a), To: p.relative(b)})
}

// Delete deletes a folder.
func (p Place) Delete(ctx context.Context, folder string) error {
	if err := p.checkOwn(folder); err != nil {
		return err
	}
	if p.Volume == "" {
		return Delete(ctx, p.Engine, folder)
	}
	return p.apply(ctx, change{Verb: verbDelete, From: p.relative(folder)})
}

// Discard deletes the cluster's data or a snapshot because the user has asked for it. The volume goes with the last.
func (p Place) Discard(ctx context.Context, folder string) error {
	if err := p.checkOwn(folder); err != nil {
		return err
	}
	ctx = context.WithoutCancel(ctx)
	if p.Volume == "" || !p.hasOnly(folder) || p.Engine.Run(ctx, "volume", "rm", p.Volume) != nil {
		return p.Delete(ctx, folder)
	}
	_ = confined.Remove(volumeToken(p.Volume).Register()) // there need be no entry
	return errors.Join(confined.RemoveAll(folder), confined.Remove(filepath.Join(p.Folder, markerFile)))
}

// hasOnly reports whether there is no cluster or snapshot besides this one.
func (p Place) hasOnly(folder string) bool {
	clusters, _ := fs.Glob(os.DirFS(p.Folder), "[^.]*")
	for _, one := range append(clusters, snapshots(p.Folder)...) {
		if one != p.relative(folder) {
			return false
		}
	}
	return true
}

// apply makes a change. Ctrl-C does not stop it.
func (p Place) apply(ctx context.Context, c change) error {
	ctx = context.WithoutCancel(ctx)
	c.ID, c.Checkout = rand.Text(), p.config.ID()
	return p.withJournal(func(journal string) error {
		if err := p.finish(ctx, journal); err != nil {
			return err
		}
		if err := writeJSON(journal, c); err != nil {
			return err
		}
		return p.carryOut(ctx, c, journal)
	})
}

// withJournal calls do while no other command uses the journal.
func (p Place) withJournal(do func(journal string) error) error {
	folder, err := confined.OpenOwn(p.Folder)
	if err != nil {
		return err
	}
	defer func() { _ = folder.Close() }()
	if err := syscall.Flock(int(folder.Fd()), syscall.LOCK_EX); err != nil {
		return fmt.Errorf("lock %s: %w", p.Folder, err)
	}
	return do(filepath.Join(p.Folder, journalFile))
}

// finish makes the change in the journal, if there is one. In a folder, only a swap can have stopped halfway.
func (p Place) finish(ctx context.Context, journal string) error {
	var c change
	if found, err := readJSON(journal, &c); !found || err != nil {
		return err
	}
	if !p.hasBegun(c) {
		return problem.New(problem.DataForeign, "%s was not written by pawskind", journal).Do("Delete that file")
	}
	if p.Volume == "" && (c.Verb != verbSwap || !confined.Exists(p.Folder, c.To+asideSuffix)) {
		return confined.Remove(journal)
	}
	return p.carryOut(ctx, c, journal)
}

// hasBegun reports whether a change of the journal is one of this user, and stays in the data folder. Earlier releases
// wrote no ID, but a journal only beside a volume, whose name a repository cannot know either.
func (p Place) hasBegun(c change) bool {
	folder := project.Resolve(p.Folder)
	stays := func(name string) bool {
		path := filepath.Join(folder, name)
		return filepath.IsLocal(name) && project.Resolve(path) == path
	}
	isOwn := c.Checkout != "" && c.Checkout == p.config.ID()
	isOfUser := isOwn || project.CheckoutToken(c.Checkout).Registered().Folder != ""
	return (p.Volume != "" || isOfUser) && stays(c.From) && (c.To == "" || stays(c.To))
}

// carryOut makes the change of the journal: in the volume, then in the folder.
func (p Place) carryOut(ctx context.Context, c change, journal string) error {
	var err error
	if p.Volume == "" {
		c.ID = "" // nothing repeats it
	}
	if p.Volume != "" || p.Engine.InMachine { // a virtual machine misses the renames of this one in a shared folder
		refusal, failed := p.Run(ctx, changeScript, c.ID, c.Verb, c.From, c.To)
		if failed != nil && p.Volume == "" {
			return fmt.Errorf("%s %s: %w", c.Verb, c.From, failed)
		}
		if failed != nil {
			return fmt.Errorf("%s %s: %w; %w", c.Verb, c.From, failed, ErrUnfinished)
		}
		err = c.refused(refusal)
	}
	if err == nil && (p.Volume != "" || !p.Engine.InMachine) {
		err = p.applyToFolder(c)
	}
	return errors.Join(err, confined.Remove(journal))
}

// refused returns the error that change.sh has printed, or nil.
func (c change) refused(output string) error {
	if output == "" {
		return nil
	}
	return fmt.Errorf("%s %s: %s", c.Verb, c.From, output)
}

func (p Place) applyToFolder(c change) error {
	from, to := filepath.Join(p.Folder, c.From), filepath.Join(p.Folder, c.To)
	switch c.Verb {
	case verbRename:
		return confined.Rename(from, to)
	case verbSwap:
		if confined.Exists(to + asideSuffix) {
			return swapByRename(from, to)
		}
		return Swap(from, to)
	case verbDelete:
		return confined.RemoveAll(from)
	}
	return fmt.Errorf("unknown change %q", c.Verb)
}

// asideSuffix makes the name that a folder has during a swap in three steps. No snapshot can have that name.
const asideSuffix = "~swap"

// swapByRename exchanges two folders on systems that cannot do it in one step. It continues where an earlier call was
// killed.
func swapByRename(a, b string) error {
	aside := b + asideSuffix
	if !confined.Exists(aside) {
		if err := confined.Rename(a, aside); err != nil {
			return err
		}
	}
	if !confined.Exists(a) {
		if err := confined.Rename(b, a); err != nil {
			return errors.Join(err, confined.Rename(aside, a))
		}
	}
	return confined.Rename(aside, b)
}

func readJSON(file string, value any) (found bool, err error) {
	content, err := confined.ReadOwn(file)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err == nil {
		err = json.Unmarshal(content, value)
	}
	if err != nil {
		return true, fmt.Errorf("read %s: %w", file, err)
	}
	return true, nil
}

// writeJSON writes a file that is never seen incomplete.
func writeJSON(file string, value any) error {
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return project.ReplaceFile(file, string(content)+"\n")
}
