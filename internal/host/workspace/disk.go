package workspace

import (
	"context"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/preflight"
)

// CheckRoom returns an error if a command that fills the disk would take the room that the databases need. Before that,
// it warns.
func (w *Workspace) CheckRoom(ctx context.Context) error {
	e, err := w.Engine(ctx)
	if err != nil {
		return err
	}
	findings := preflight.JudgeRoom(preflight.Disks(ctx, w.Config, e))
	for _, warning := range preflight.Warnings(findings) {
		w.Notify("WARNING: %s", warning)
	}
	if problems := preflight.Errors(findings); len(problems) > 0 {
		return problems
	}
	return nil
}

// CheckRoomFor returns an error if this many bytes would take the room that the databases need.
func (w *Workspace) CheckRoomFor(ctx context.Context, bytes int64) error {
	e, err := w.Engine(ctx)
	if err != nil {
		return err
	}
	if problems := preflight.JudgeRoomFor(preflight.Disks(ctx, w.Config, e), uint64(max(0, bytes))); len(problems) > 0 {
		return problems
	}
	return nil
}

// Data returns the place of the project's data.
func (w *Workspace) Data(ctx context.Context) (datadir.Place, error) {
	e, err := w.Engine(ctx)
	if err != nil {
		return datadir.Place{}, err
	}
	return datadir.Open(ctx, e, w.Config.DataDir)
}
