package datadir

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Check returns an error unless the data under the name of a project's cluster is its own, or there is none.
func Check(c *project.Config) error {
	if err := cmp.Or(checkLinks(c), checkMark(c.ClusterData())); err != nil {
		return err
	}
	return c.CheckDataOwner()
}

// Claim is Check, but takes over data whose owner is gone or unknown, if the user agrees. It also refuses a link in a
// volume, if a repository has brought it.
func Claim(c *project.Config, confirm func(question string) error) error {
	if err := project.CheckTracked(c.DataDir, c.Name, filepath.Base(c.Snapshots())); err != nil {
		return err
	}
	err := Check(c)
	var m marker
	_, _ = readJSON(filepath.Join(c.DataDir, markerFile), &m) // Open reports an error
	token, lost := volumeToken(m.Volume), false
	if original, isCopy := token.Original(c.DataDir, m.Folder); isCopy && original.Gone {
		lost, err = true, cmp.Or(err, error(c.Unclaimed(original.Folder)))
	}
	p, isProblem := errors.AsType[*problem.Problem](err)
	if !isProblem || p.Code != problem.DataUnclaimed {
		return err
	}
	const question = "%s. This checkout will take it over, and can then change or delete it. " +
		"To leave it alone, choose another name. Continue?"
	if err := confirm(fmt.Sprintf(question, "T"+p.What[1:])); err != nil {
		return err
	}
	if lost {
		if err := token.Hold(c.DataDir); err != nil {
			return problem.New(problem.FileFailed, "cannot write %s", token.Register()).Because(err)
		}
	}
	return c.KeepDataOwner()
}

// Open returns the place of a project's data, if that is its own. It adopts the data of earlier releases, and completes
// a change that a killed command has left.
func Open(ctx context.Context, e *engine.Engine, c *project.Config) (Place, error) {
	if err := Check(c); err != nil {
		return Place{}, err
	}
	p := Place{Engine: e, Folder: filepath.Clean(c.DataDir), config: c}
	if err := p.openVolume(ctx); err != nil {
		return Place{}, err
	}
	if !c.HasStored() && p.Volume == "" {
		return p, nil
	}
	if c.HasStored() {
		if err := c.KeepDataOwner(); err != nil {
			return Place{}, err
		}
	}
	return p, p.withJournal(func(journal string) error { return p.finish(context.WithoutCancel(ctx), journal) })
}

// openVolume finds the volume that has the data, if there is one.
func (p *Place) openVolume(ctx context.Context) error {
	file := filepath.Join(p.Folder, markerFile)
	var m marker
	found, err := readJSON(file, &m)
	if !found {
		return nil
	}
	if err != nil || !volumeName.MatchString(m.Volume) {
		return problem.New(problem.DataForeign, "%s was not written by pawskind", file).Because(err)
	}
	token := volumeToken(m.Volume)
	if original, isCopy := token.Original(p.Folder, m.Folder); isCopy {
		if original.Gone {
			return p.config.Unclaimed(original.Folder)
		}
		refusal := problem.New(problem.DataVolumeUnusable, "%s is a copy of %s, and its data belongs to the original",
			p.Folder, original.Folder)
		if original.Unreachable {
			return refusal.Do("Mount the disk of the original. If it is gone for good, delete %s", token.Register())
		}
		return refusal.Do("To start with empty databases, delete %s", p.Folder)
	}
	if p.mountpoint, err = mountpoint(ctx, p.Engine, m.Volume); err != nil {
		return problem.OrInterrupted(ctx, problem.New(problem.DataVolumeUnusable,
			"the data is in the volume %s, which %s does not find", m.Volume, p.Engine.Kind).Because(err).
			Do("Switch to the engine or context that has it. If it was deleted, delete %s, too", p.Folder))
	}
	if m.Folder != p.Folder {
		if err := writeJSON(file, marker{m.Volume, p.Folder}); err != nil {
			return problem.New(problem.FileFailed, "cannot write %s", file).Because(err)
		}
	}
	p.Volume = m.Volume
	_ = token.Hold(p.Folder) // without the register, the marker tells a copy from its original
	return nil
}

// checkOwn returns an error unless Open has returned the place, and the paths are of its cluster's data or snapshots.
// Checkouts can share a data folder.
func (p Place) checkOwn(paths ...string) error {
	if p.config == nil {
		return errors.New("the owner of the data was not checked")
	}
	for _, path := range paths {
		if !project.Within(p.config.ClusterData(), path) &&
			!project.Within(filepath.Join(p.config.Snapshots(), p.config.Name), path) {
			return fmt.Errorf("%s is not of the data of %s", path, p.config.Name)
		}
	}
	return nil
}
